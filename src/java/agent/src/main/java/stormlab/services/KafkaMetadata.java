package stormlab.services;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks a broker for metadata. The program's own client may be of any version, so it cannot be used. Source: Kafka's
 * protocol guide, Metadata, version 1.
 *
 * <p>Topic and host names are ASCII, for which the protocol's string encoding equals {@code writeUTF}.
 */
final class KafkaMetadata {
    /** The error of a topic that the broker is still creating. */
    static final short LEADER_NOT_AVAILABLE = 5;

    private static final short API_KEY = 3;
    private static final short API_VERSION = 1;
    private static final int CORRELATION_ID = 0;
    private static final String CLIENT_ID = "";

    /** A larger size means that another kind of server has responded. */
    private static final int FRAME_BYTES_MAX = 1 << 20;

    private KafkaMetadata() {}

    /** Returns the request, with its size in front. */
    static byte[] encodeRequest(String... topics) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream request = new DataOutputStream(bytes);
        request.writeShort(API_KEY);
        request.writeShort(API_VERSION);
        request.writeInt(CORRELATION_ID);
        request.writeUTF(CLIENT_ID);
        request.writeInt(topics.length);
        for (String topic : topics) {
            request.writeUTF(topic);
        }
        return ByteBuffer.allocate(Integer.BYTES + bytes.size())
                .putInt(bytes.size())
                .put(bytes.toByteArray())
                .array();
    }

    /** Reads one whole response, and returns the error code of its topic. */
    static short readTopicError(InputStream input) throws IOException {
        DataInputStream response = readFrame(new DataInputStream(input));
        readBrokers(response);
        response.readInt(); // controller_id
        response.readInt(); // the number of topics
        return response.readShort();
    }

    /** Reads one whole response, and returns each broker's rack, which is empty if it has none. */
    static List<String> readRacks(InputStream input) throws IOException {
        return readBrokers(readFrame(new DataInputStream(input)));
    }

    private static List<String> readBrokers(DataInputStream response) throws IOException {
        response.readInt(); // correlation_id
        List<String> racks = new ArrayList<>();
        for (int left = response.readInt(); left > 0; left--) {
            response.readInt(); // node_id
            response.readUTF(); // host
            response.readInt(); // port
            byte[] rack = new byte[Math.max(response.readShort(), 0)];
            response.readFully(rack);
            racks.add(new String(rack, StandardCharsets.UTF_8));
        }
        return racks;
    }

    private static DataInputStream readFrame(DataInputStream input) throws IOException {
        int size = input.readInt();
        if (size < 0 || size > FRAME_BYTES_MAX) {
            throw new IOException("the response is not Kafka's");
        }
        byte[] frame = new byte[size];
        input.readFully(frame);
        return new DataInputStream(new ByteArrayInputStream(frame));
    }
}
