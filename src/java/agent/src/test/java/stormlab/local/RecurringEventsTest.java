package stormlab.local;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import org.apache.storm.StormTimer;
import org.junit.jupiter.api.Test;

class RecurringEventsTest {

    @Test
    void acceptsAClosedTimer() throws InterruptedException {
        StormTimer timer = new StormTimer("timer", (thread, thrown) -> {});
        timer.close();
        assertDoesNotThrow(() -> RecurringEvents.reschedule(timer, 1, () -> {}, true, 0));
    }
}
