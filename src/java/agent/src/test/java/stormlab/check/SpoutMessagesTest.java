package stormlab.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import org.apache.storm.tuple.Values;
import org.junit.jupiter.api.Test;
import stormlab.check.SpoutMessages.Emit;

class SpoutMessagesTest {

    @Test
    void recognizesAReplayWithANewIdByItsValues() {
        SpoutMessages messages = new SpoutMessages(null);
        messages.add(createEmit("a", "tea"));
        messages.add(createEmit("b", "rice"));
        messages.fail("b");
        assertFalse(messages.takeReplay(createEmit("c", "tea"), false));
        Emit replay = createEmit("d", "rice");
        assertTrue(messages.takeReplay(replay, false));
        assertEquals(1, replay.index);
        assertFalse(messages.awaitsReplay());
    }

    @Test
    void givesALaterRunTheRecordedValues() {
        SpoutMessages messages =
                new SpoutMessages(Arrays.asList(createEmit("a", "tea").encode()));
        Emit emit = createEmit("a", "rice");
        messages.add(emit);
        assertEquals(new Values("tea"), emit.values);
    }

    private static Emit createEmit(String id, String value) {
        return new Emit(null, "default", new Values(value), id, id);
    }
}
