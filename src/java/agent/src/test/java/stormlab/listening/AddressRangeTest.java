package stormlab.listening;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class AddressRangeTest {

    @Test
    void endsWithinAByte() throws IOException {
        assertTrue(contains("192.0.2.64/26", "192.0.2.127"));
        assertFalse(contains("192.0.2.64/26", "192.0.2.128"));
        assertFalse(contains("192.0.2.64/26", "192.0.2.63"));
    }

    @Test
    void isOneAddressWithoutAPrefix() throws IOException {
        assertTrue(contains("2001:db8::2%eth0", "2001:db8::2"));
        assertFalse(contains("2001:db8::2", "2001:db8::3"));
    }

    @Test
    void keepsTheFamiliesApart() throws IOException {
        assertTrue(contains("0.0.0.0/0", "192.0.2.1"));
        assertFalse(contains("::/0", "192.0.2.1"));
        assertTrue(contains("::ffff:192.0.2.0/120", "192.0.2.1"));
    }

    @Test
    void refusesOtherTexts() {
        assertNull(AddressRange.parse("node1"));
        assertNull(AddressRange.parse("192.0.2.0/33"));
    }

    private static boolean contains(String range, String address) throws IOException {
        return AddressRange.parse(range).contains(InetAddress.getByName(address));
    }
}
