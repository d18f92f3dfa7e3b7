package stormlab.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ShortSleepsTest {

    @Test
    void shortensOnlyTheIdleSleepOfASlot() {
        assertEquals(ShortSleeps.SHORT_SLEEP_MS, ShortSleeps.shortenSlotSleep(1000));
        assertEquals(3000, ShortSleeps.shortenSlotSleep(3000));
    }

    @Test
    void sparesTheTimersOfASupervisor() {
        assertEquals(1000, ShortSleeps.shortenTimerSleep("EventTimer", 1000));
        assertEquals(ShortSleeps.SHORT_SLEEP_MS, ShortSleeps.shortenTimerSleep("timer", 1000));
    }
}
