package stormlab.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedisCommandStreamTest {

    @Test
    void passesOnOnlyWholeCommands() throws IOException {
        ByteArrayOutputStream socket = new ByteArrayOutputStream();
        List<String> words = new ArrayList<>();
        String command = "*3\r\n$3\r\nSET\r\n$3\r\na\nb\r\n$0\r\n\r\n";
        try (OutputStream stream = new RedisCommandStream(socket, words::addAll)) {
            stream.write((command + "*2\r\n$3\r\nGET\r\n").getBytes(StandardCharsets.UTF_8));
        }
        assertEquals(Arrays.asList("SET", "a\nb", ""), words);
        assertEquals(command, socket.toString());
    }
}
