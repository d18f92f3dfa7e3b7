package stormlab.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonTest {
    private static final class Order {
        static int created = 1;
        final String item = "tea";
        transient int cached = 2;
    }

    @Test
    void escapesQuotesAndControlCharacters() {
        assertEquals("\"a\\\"\\\\\\u000a\"", Json.format("a\"\\\n"));
    }

    @Test
    void writesNumbersThatJavaScriptCannotHoldAsTexts() {
        assertEquals(
                "[9007199254740991,\"9007199254740992\",\"NaN\",0.5]",
                Json.format(new Object[] {(1L << 53) - 1, 1L << 53, Double.NaN, 0.5}));
    }

    @Test
    void showsOnlyThePersistentFieldsOfAnObject() {
        assertEquals("{\"item\":\"tea\"}", Json.format(new Order()));
    }

    @Test
    void leavesOutAddresses() {
        assertEquals("\"java.lang.Object\"", Json.format(new Object()));
    }

    @Test
    void cutsAListThatContainsItself() {
        List<Object> list = new ArrayList<>();
        list.add(list);
        assertEquals("[[[[[[[[\"...\"]]]]]]]]", Json.format(list));
    }
}
