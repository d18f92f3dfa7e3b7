package stormlab.check;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Parses a MySQL client's output, and forwards whole packets. A packet has three bytes of length and a sequence number,
 * which is 0 for a command. Source: "Client/Server Protocol" in the documentation of MariaDB.
 */
final class MysqlCommandStream extends OutputStream {
    private static final int LENGTH_BYTES = 3;
    private static final int HEADER_BYTES = 4;
    private static final int QUERY = 0x03;
    private static final int PREPARE = 0x16;
    private static final int EXECUTE = 0x17;
    private static final int BULK_EXECUTE = 0xfa;
    private static final int LAST_STATEMENT_ID = -1;

    private final OutputStream socket;
    private final Consumer<String> listener;
    private final ByteArrayOutputStream packet = new ByteArrayOutputStream();

    /**
     * The prepared statements by id. Responses are not parsed, so an unknown id is assumed to be the last prepared
     * statement.
     */
    private final Map<Integer, String> statements = new HashMap<>();

    private int length;

    /** The listener receives each executed statement before it is written to the socket. */
    MysqlCommandStream(OutputStream socket, Consumer<String> listener) {
        this.socket = socket;
        this.listener = listener;
    }

    @Override
    public void write(int each) throws IOException {
        if (packet.size() < LENGTH_BYTES) {
            length |= (each & 0xff) << (Byte.SIZE * packet.size());
        }
        packet.write(each);
        if (packet.size() < HEADER_BYTES + length) {
            return;
        }
        byte[] bytes = packet.toByteArray();
        packet.reset();
        length = 0;
        if (bytes[LENGTH_BYTES] == 0 && bytes.length > HEADER_BYTES) {
            readCommand(ByteBuffer.wrap(bytes, HEADER_BYTES, bytes.length - HEADER_BYTES));
        }
        socket.write(bytes);
    }

    private void readCommand(ByteBuffer body) {
        int command = body.get() & 0xff;
        if (command == QUERY) {
            listener.accept(StandardCharsets.UTF_8.decode(body).toString());
        } else if (command == PREPARE) {
            String statement = StandardCharsets.UTF_8.decode(body).toString();
            statements.put(LAST_STATEMENT_ID, statement);
        } else if (command == EXECUTE || command == BULK_EXECUTE) {
            String last = statements.getOrDefault(LAST_STATEMENT_ID, "");
            listener.accept(statements.computeIfAbsent(body.getInt(), id -> last));
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
