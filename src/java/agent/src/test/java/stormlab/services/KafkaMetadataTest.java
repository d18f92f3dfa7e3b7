package stormlab.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.storm.shade.io.netty.buffer.ByteBufUtil;
import org.junit.jupiter.api.Test;

class KafkaMetadataTest {

    @Test
    void encodesARequest() throws IOException {
        assertArrayEquals(
                decodeHex("00000012 0003 0001 00000000 0000 00000001 0002 6162"), KafkaMetadata.encodeRequest("ab"));
    }

    @Test
    void findsTheErrorBehindTheBrokersAndReadsTheWholeResponse() throws IOException {
        String brokers = "00000002 00000001 0001 61 00002384 ffff 00000002 0002 6262 00002385 0001 72 00000001";
        String topics = "00000001 0005 0002 6162 00 00000000";
        InputStream response = new ByteArrayInputStream(decodeHex("00000037 00000000" + brokers + topics));
        assertEquals(KafkaMetadata.LEADER_NOT_AVAILABLE, KafkaMetadata.readTopicError(response));
        assertEquals(0, response.available());
    }

    private static byte[] decodeHex(String text) {
        return ByteBufUtil.decodeHexDump(text.replace(" ", ""));
    }
}
