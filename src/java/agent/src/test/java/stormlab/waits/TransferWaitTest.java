package stormlab.waits;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TransferWaitTest {
    private final TransferWait wait = new TransferWait();
    private long nowNanos;

    @Test
    void pausesOnlyWhileTheRateIsHigh() {
        assertFalse(isEverBusy(1000, 20));
        assertTrue(isEverBusy(1000, 60));
        isEverBusy(200, 20);
        assertFalse(isEverBusy(1000, 20));
    }

    @Test
    void aBurstDoesNotDelayTheNextOne() {
        for (int burst = 0; burst < 5; burst++) {
            assertFalse(isEverBusy(50, 500));
            nowNanos += TimeUnit.MILLISECONDS.toNanos(500);
        }
    }

    private boolean isEverBusy(int ms, int tuplesPerMs) {
        boolean isBusy = false;
        for (int step = 0; step < ms; step++) {
            isBusy |= wait.isBusyAfter(tuplesPerMs, nowNanos);
            nowNanos += TimeUnit.MILLISECONDS.toNanos(1);
        }
        return isBusy;
    }
}
