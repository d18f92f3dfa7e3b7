package stormlab.accounts;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/** Reads Linux's tables of TCP sockets, /proc/net/tcp and /proc/net/tcp6. Source: proc_net(5). */
final class TcpTable {
    private static final int LOCAL_COLUMN = 1;
    private static final int REMOTE_COLUMN = 2;
    private static final int UID_COLUMN = 7;
    private static final int INODE_COLUMN = 9;
    private static final int WORD_DIGITS = 8;

    private TcpTable() {}

    /**
     * Returns the uid that owns the socket connected from {@code local} to {@code remote}. The result is empty if the
     * table has no such socket, or if its process has closed it: the kernel then shows inode 0 and a meaningless uid.
     */
    static OptionalLong findOwner(BufferedReader table, InetSocketAddress local, InetSocketAddress remote)
            throws IOException {
        String port = String.format(Locale.ROOT, ":%04X ", local.getPort());
        for (String line = table.readLine(); line != null; line = table.readLine()) {
            if (!line.contains(port)) {
                continue;
            }
            String[] columns = line.trim().split(" +");
            if (parseAddress(columns[LOCAL_COLUMN]).equals(local)
                    && parseAddress(columns[REMOTE_COLUMN]).equals(remote)
                    && !columns[INODE_COLUMN].equals("0")) {
                return OptionalLong.of(Long.parseLong(columns[UID_COLUMN]));
            }
        }
        return OptionalLong.empty();
    }

    /** Maps the local end to the remote end for each open socket whose owner's uid is accepted. */
    static Map<InetSocketAddress, InetSocketAddress> listConnections(BufferedReader table, LongPredicate isAccepted)
            throws IOException {
        Map<InetSocketAddress, InetSocketAddress> connections = new HashMap<>();
        // Skip the heading.
        table.readLine();
        for (String line = table.readLine(); line != null; line = table.readLine()) {
            String[] columns = line.trim().split(" +");
            if (!columns[INODE_COLUMN].equals("0") && isAccepted.test(Long.parseLong(columns[UID_COLUMN]))) {
                connections.put(parseAddress(columns[LOCAL_COLUMN]), parseAddress(columns[REMOTE_COLUMN]));
            }
        }
        return connections;
    }

    /** The kernel prints an address as 32-bit words in host byte order. Java converts IPv4-mapped ones to IPv4. */
    private static InetSocketAddress parseAddress(String text) throws IOException {
        int colon = text.indexOf(':');
        ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int start = 0; start < colon; start += WORD_DIGITS) {
            bytes.putInt(Integer.parseUnsignedInt(text.substring(start, start + WORD_DIGITS), 16));
        }
        int port = Integer.parseInt(text.substring(colon + 1), 16);
        return new InetSocketAddress(InetAddress.getByAddress(bytes.array()), port);
    }
}
