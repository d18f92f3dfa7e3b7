package stormlab.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class MessageTest {

    @Test
    void readsACallAndAnswersWithItsId() {
        Message call = new Message("{\"stormLab\":\"call\",\"id\":4,\"method\":\"deliver\",\"args\":[7,\"AA==\"]}");
        assertEquals("deliver", call.getMethod());
        assertEquals(7, call.getInt(0));
        assertEquals("AA==", call.getArgument(1));
        assertEquals("{\"stormLab\":\"result\",\"id\":4,\"value\":7}", call.formatResult(7));
    }

    @Test
    void writesAnEvent() {
        assertEquals(
                "{\"stormLab\":\"event\",\"method\":\"onPut\",\"args\":[\"key\",null]}",
                Message.formatEvent("onPut", "key", null));
    }
}
