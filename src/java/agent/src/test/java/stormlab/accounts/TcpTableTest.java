package stormlab.accounts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class TcpTableTest {
    private static final String MAPPED = "0000000000000000FFFF00000100007F";
    private static final String TABLE = String.join(
            "\n",
            "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode",
            row("0100007F:1A2C", "0100007F:D431", 1000, 11),
            row("0200007F:D431", "0100007F:1A2C", 1000, 12),
            row("0100007F:D431", "0100007F:1A2C", 1001, 13),
            row(MAPPED + ":D432", MAPPED + ":1A2C", 4_000_000_000L, 14),
            row("0100007F:D433", "0100007F:1A2C", 0, 0));

    @Test
    void findsTheClientsEndByAllFourValues() throws IOException {
        assertEquals(OptionalLong.of(1001), findOwner(54321));
    }

    @Test
    void readsMappedAddressesAndLargeUids() throws IOException {
        assertEquals(OptionalLong.of(4_000_000_000L), findOwner(54322));
    }

    @Test
    void doesNotTakeAClosedOrMissingSocketForRoots() throws IOException {
        assertEquals(OptionalLong.empty(), findOwner(54323));
        assertEquals(OptionalLong.empty(), findOwner(54324));
    }

    private static OptionalLong findOwner(int clientPort) throws IOException {
        return TcpTable.findOwner(
                new BufferedReader(new StringReader(TABLE)),
                new InetSocketAddress("127.0.0.1", clientPort),
                new InetSocketAddress("127.0.0.1", 6700));
    }

    private static String row(String local, String remote, long uid, int inode) {
        return "   0: " + local + " " + remote + " 01 00000000:00000000 00:00000000 00000000  " + uid + "        0 "
                + inode + " 1 0000000000000000";
    }
}
