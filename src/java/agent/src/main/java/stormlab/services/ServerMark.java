package stormlab.services;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * Reads the setting with which storm-lab marks the servers that it starts. No request changes a server. The program's
 * own clients may be of any version, so they cannot be used.
 */
final class ServerMark {
    /** The value of {@code serverMark} in src/services. */
    private static final String MARK = "storm-lab";

    /** CLIENT_LONG_PASSWORD, CLIENT_PROTOCOL_41 and CLIENT_SECURE_CONNECTION. Source: MySQL's HandshakeResponse41. */
    private static final int MYSQL_CAPABILITIES = 0x8201;
    /** The capabilities, the packet limit, the character set and a filler precede the user's name. */
    private static final int MYSQL_LOGIN_HEADER_BYTES = 32;

    private static final int MYSQL_PACKET_BYTES_MAX = 0xffffff;
    private static final byte MYSQL_LATIN1 = 8;

    private ServerMark() {}

    /** Throws if the server cannot answer now. */
    static boolean isMarked(Server server, Socket socket) throws IOException {
        switch (server) {
            case KAFKA:
                return isMarkedKafka(socket);
            case REDIS:
                return isMarkedRedis(socket);
            case MYSQL:
                return isMarkedMysql(socket);
            default:
                return isMarkedZooKeeper(socket);
        }
    }

    private static boolean isMarkedKafka(Socket socket) throws IOException {
        socket.getOutputStream().write(KafkaMetadata.encodeRequest());
        List<String> racks = KafkaMetadata.readRacks(socket.getInputStream());
        requireReady(!racks.isEmpty());
        return racks.stream().allMatch(MARK::equals);
    }

    private static boolean isMarkedRedis(Socket socket) throws IOException {
        BufferedReader response = request(socket, "CONFIG GET syslog-ident\r\n");
        String first = response.readLine();
        requireReady(first != null && !first.matches("-(BUSY|LOADING|ERR max number).*"));
        if (!first.equals("*2")) {
            return false;
        }
        response.readLine(); // the length of the setting's name
        response.readLine(); // the name
        response.readLine(); // the length of the value
        return MARK.equals(response.readLine());
    }

    private static boolean isMarkedZooKeeper(Socket socket) throws IOException {
        String first = request(socket, "srvr").readLine();
        requireReady(first != null && first.startsWith("Zookeeper version"));
        return first.contains("-" + MARK + ",");
    }

    /** storm-lab's MySQL accepts any login, so a server that refuses this one is another. */
    private static boolean isMarkedMysql(Socket socket) throws IOException {
        requireReady(readPacket(socket).startsWith("\n")); // a greeting begins with the protocol version, 10
        ByteBuffer header = ByteBuffer.allocate(MYSQL_LOGIN_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        header.putInt(MYSQL_CAPABILITIES).putInt(MYSQL_PACKET_BYTES_MAX).put(MYSQL_LATIN1);
        writePacket(socket, 1, new String(header.array(), ISO_8859_1) + MARK + "\0\0"); // a user, and no password
        if (!readPacket(socket).startsWith("\0")) {
            return false;
        }
        writePacket(socket, 0, "\3SELECT @@report_host"); // COM_QUERY
        if (!readPacket(socket).equals("\1")) { // the number of columns
            return false;
        }
        readPacket(socket); // the column
        readPacket(socket); // the end of the columns
        String row = readPacket(socket);
        readPacket(socket); // the end of the rows
        return row.equals((char) MARK.length() + MARK);
    }

    /** A MySQL packet begins with its length in three little-endian bytes, and its sequence number. */
    private static void writePacket(Socket socket, int sequence, String payload) throws IOException {
        ByteBuffer packet =
                ByteBuffer.allocate(Integer.BYTES + payload.length()).order(ByteOrder.LITTLE_ENDIAN);
        packet.putInt(payload.length() | sequence << 24).put(payload.getBytes(ISO_8859_1));
        socket.getOutputStream().write(packet.array());
    }

    private static String readPacket(Socket socket) throws IOException {
        DataInputStream input = new DataInputStream(socket.getInputStream());
        byte[] payload = new byte[Integer.reverseBytes(input.readInt()) & MYSQL_PACKET_BYTES_MAX];
        input.readFully(payload);
        return new String(payload, ISO_8859_1);
    }

    private static BufferedReader request(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    }

    private static void requireReady(boolean isReady) throws IOException {
        if (!isReady) {
            throw new IOException("the server is not ready");
        }
    }
}
