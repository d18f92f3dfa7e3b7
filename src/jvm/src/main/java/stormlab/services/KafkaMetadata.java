package stormlab.services;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Asks a broker about one topic. The program's own client may be of any version, so it cannot be used. Source: Kafka's
 * protocol guide, Metadata, version 0.
 *
 * <p>Topic and host names are ASCII, for which the protocol's string encoding equals {@code writeUTF}.
 */
final class KafkaMetadata {
    /** The error of a topic that the broker is still creating. */
    static final short LEADER_NOT_AVAILABLE = 5;

    private static final short API_KEY = 3;
    private static final short API_VERSION = 0;
    private static final int CORRELATION_ID = 0;
    private static final String CLIENT_ID = "";
    private static final int TOPIC_COUNT = 1;

    private KafkaMetadata() {}

    /** Returns the request, with its size in front. */
    static byte[] encodeRequest(String topic) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream request = new DataOutputStream(bytes);
        request.writeShort(API_KEY);
        request.writeShort(API_VERSION);
        request.writeInt(CORRELATION_ID);
        request.writeUTF(CLIENT_ID);
        request.writeInt(TOPIC_COUNT);
        request.writeUTF(topic);
        return ByteBuffer.allocate(Integer.BYTES + bytes.size())
                .putInt(bytes.size())
                .put(bytes.toByteArray())
                .array();
    }

    /** Reads one whole response, and returns the error code of its topic. */
    static short readTopicError(InputStream input) throws IOException {
        DataInputStream response = readFrame(new DataInputStream(input));
        response.readInt(); // correlation_id
        int brokers = response.readInt();
        for (int i = 0; i < brokers; i++) {
            response.readInt(); // node_id
            response.readUTF(); // host
            response.readInt(); // port
        }
        response.readInt(); // the number of topics
        return response.readShort();
    }

    private static DataInputStream readFrame(DataInputStream input) throws IOException {
        byte[] frame = new byte[input.readInt()];
        input.readFully(frame);
        return new DataInputStream(new ByteArrayInputStream(frame));
    }
}
