package stormlab.channel;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Exchanges messages with storm-lab over the standard streams, one line of JSON each. The other end is java-channel.ts,
 * which separates them from the program's own output. Any thread may send.
 */
public final class Channel {
    private static final BlockingQueue<String> RECEIVED = new LinkedBlockingQueue<>();

    private static volatile PrintStream output;

    private Channel() {}

    /**
     * Takes over the standard input and output. The JVM halts at the end of its input, so it never outlives storm-lab.
     *
     * @param programInput what the program gets as {@code System.in}
     * @param programOutput what the program gets as {@code System.out}
     */
    public static void open(InputStream programInput, PrintStream programOutput) {
        InputStream input = System.in;
        output = System.out;
        System.setIn(programInput);
        System.setOut(programOutput);
        Thread reader = new Thread(() -> readLines(input), "storm-lab-channel");
        reader.setDaemon(true);
        reader.start();
    }

    /** Sends on the standard error, and receives nothing. The other two streams may then be the user's terminal. */
    public static void openForSending() {
        output = System.err;
    }

    /** Waits for the next message. */
    public static Message receive() throws InterruptedException {
        return new Message(RECEIVED.take());
    }

    /** Sends an event to the method of storm-lab's listener that has this name. */
    public static void send(String method, Object... args) {
        writeLine(Message.formatEvent(method, args));
    }

    /** Replies to a call from storm-lab without a value. */
    public static void reply(Message call) {
        reply(call, null);
    }

    /** Replies to a call from storm-lab with this value. */
    public static void reply(Message call, Object value) {
        writeLine(call.formatResult(value));
    }

    /** Writes the line in a single call, which locks the stream, so that other threads' output cannot interleave. */
    private static void writeLine(String line) {
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        output.write(bytes, 0, bytes.length);
        output.flush();
    }

    private static void readLines(InputStream input) {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                RECEIVED.add(line);
            }
        } catch (IOException closed) {
            // storm-lab has exited.
        }
        Runtime.getRuntime().halt(1);
    }
}
