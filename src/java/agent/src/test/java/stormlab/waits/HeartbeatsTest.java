package stormlab.waits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.apache.storm.generated.Supervisor;
import org.apache.storm.generated.SupervisorWorkerHeartbeat;
import org.apache.storm.thrift.TException;
import org.apache.storm.utils.SupervisorIfaceFactory;
import org.junit.jupiter.api.Test;

class HeartbeatsTest {
    private final List<String> events = new ArrayList<>();
    private boolean isDown;

    private final class Connection implements SupervisorIfaceFactory {
        Connection() {
            events.add("open");
        }

        @Override
        public Supervisor.Iface getIface() {
            return (Supervisor.Iface) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Supervisor.Iface.class}, (self, method, args) -> {
                        if (isDown) {
                            throw new TException();
                        }
                        events.add("beat");
                        return null;
                    });
        }

        @Override
        public void close() {
            events.add("close");
        }
    }

    @Test
    void keepsAConnectionUntilItFails() throws TException {
        beat();
        beat();
        isDown = true;
        assertThrows(TException.class, this::beat);
        isDown = false;
        beat();
        assertEquals(List.of("open", "beat", "beat", "close", "open", "beat"), events);
    }

    private void beat() throws TException {
        try (SupervisorIfaceFactory supervisor = (SupervisorIfaceFactory) Heartbeats.connect(Connection::new)) {
            Heartbeats.send(supervisor.getIface(), new SupervisorWorkerHeartbeat());
        }
    }
}
