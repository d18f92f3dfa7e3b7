package stormlab.waits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.storm.daemon.worker.BackPressureTracker;
import org.apache.storm.messaging.IConnection;
import org.apache.storm.messaging.netty.BackPressureStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BackPressureCheckTest {
    private static final int CALM = BackPressureCheck.CALM_CHECKS_MAX;

    private final BackPressureCheck check = new BackPressureCheck();
    private final AtomicInteger checks = new AtomicInteger();
    private volatile int lastFullCheck;

    private final BackPressureTracker tracker = new BackPressureTracker("worker", Map.of(), null, Map.of()) {
        @Override
        public boolean recordBackPressure(BackpressureState task) {
            return true;
        }

        @Override
        public BackPressureStatus getCurrStatus() {
            return new BackPressureStatus("worker", checks.get() <= lastFullCheck ? List.of(1) : List.of(), List.of());
        }
    };

    @Test
    void checksOnlyDuringAndShortlyAfterBackPressure() throws InterruptedException {
        Thread timer = new Thread(() -> {
            while (!Thread.interrupted()) {
                check.runAndWait(checks::incrementAndGet);
            }
        });
        timer.start();
        awaitSleep(timer, 0);
        assertEquals(CALM, checks.get());
        lastFullCheck = 10 * CALM;
        check.noteFullQueue(tracker, null);
        awaitSleep(timer, CALM);
        assertEquals(lastFullCheck + CALM, checks.get());
        timer.interrupt();
        timer.join();
    }

    @Test
    void neverReportsBackPressureThatHasEnded() {
        List<BackPressureStatus> sent = new ArrayList<>();
        IConnection peers = (IConnection) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {IConnection.class},
                (self, method, args) -> sent.add((BackPressureStatus) args[0]));
        BackPressureCheck.record(tracker, null);
        BackPressureStatus earlier = tracker.getCurrStatus();
        checks.incrementAndGet();
        BackPressureCheck.send(peers, earlier);
        assertEquals(List.of(), List.copyOf(sent.get(0).bpTasks));
    }

    private void awaitSleep(Thread timer, int earlierChecks) {
        while (checks.get() == earlierChecks || timer.getState() != Thread.State.WAITING) {
            Thread.yield();
        }
    }
}
