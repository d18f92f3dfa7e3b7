package stormlab.check;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Parses a Redis client's output, and forwards whole commands. A command is an array of bulk strings. Source: the
 * specification of Redis's protocol, RESP.
 */
final class RedisCommandStream extends OutputStream {
    private static final int CRLF_BYTES = 2;

    /** The parser state in which a count or length line is expected, rather than a bulk string. */
    private static final int IN_HEADER = -1;

    private final OutputStream socket;
    private final Consumer<List<String>> listener;
    private final ByteArrayOutputStream command = new ByteArrayOutputStream();

    /** The line or the word that is being written. */
    private final ByteArrayOutputStream part = new ByteArrayOutputStream();

    private final List<String> words = new ArrayList<>();
    private int wordCount;

    private int wordBytes = IN_HEADER;

    /** The listener receives the words of each command before it is written to the socket. */
    RedisCommandStream(OutputStream socket, Consumer<List<String>> listener) {
        this.listener = listener;
        this.socket = socket;
    }

    @Override
    public void write(int each) throws IOException {
        command.write(each);
        part.write(each);
        boolean isComplete = wordBytes == IN_HEADER ? each == '\n' : part.size() == wordBytes + CRLF_BYTES;
        if (!isComplete) {
            return;
        }
        String text = new String(part.toByteArray(), 0, part.size() - CRLF_BYTES, StandardCharsets.UTF_8);
        part.reset();
        if (wordBytes != IN_HEADER) {
            addWord(text);
        } else if (text.startsWith("*")) {
            wordCount = Integer.parseInt(text.substring(1));
        } else {
            wordBytes = Integer.parseInt(text.substring(1));
        }
    }

    private void addWord(String word) throws IOException {
        wordBytes = IN_HEADER;
        words.add(word);
        if (words.size() < wordCount) {
            return;
        }
        listener.accept(words);
        socket.write(command.toByteArray());
        command.reset();
        words.clear();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
