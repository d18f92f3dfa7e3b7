package stormlab.check;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Talks to storm-lab through the standard input and output, one message a line. messages.ts describes them. */
final class Channel {
    /** Java itself and child processes may write to the same output. */
    private static final String MARK = "storm-lab:";
    private static final FileOutputStream OUTPUT = new FileOutputStream(FileDescriptor.out);
    private static final BlockingQueue<String> COMMANDS = new LinkedBlockingQueue<>();

    /** Keeps the user's code away from both streams. Java ends with its input, so it never outlives storm-lab. */
    static void open() {
        System.setIn(new ByteArrayInputStream(new byte[0]));
        System.setOut(System.err);
        Thread reader = new Thread(Channel::readCommands, "storm-lab-channel");
        reader.setDaemon(true);
        reader.start();
    }

    static String receive() throws InterruptedException {
        return COMMANDS.take();
    }

    /** `entries` are the further keys and values of the message. */
    static void send(String type, Object... entries) {
        Map<String, Object> message = Json.object(entries);
        message.put("type", type);
        byte[] line = (MARK + Json.format(message) + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            synchronized (OUTPUT) {
                OUTPUT.write(line);
            }
        } catch (IOException closed) {
            Runtime.getRuntime().halt(1);
        }
    }

    /** Prints the exception as Java does for main, and ends Java. Storm's threads would keep it alive. */
    static void exitWith(Throwable thrown) {
        System.err.print("Exception in thread \"main\" ");
        thrown.printStackTrace();
        Runtime.getRuntime().halt(1);
    }

    private static void readCommands() {
        try (BufferedReader input = new BufferedReader(new InputStreamReader(new FileInputStream(FileDescriptor.in), "UTF-8"))) {
            for (String line = input.readLine(); line != null; line = input.readLine()) COMMANDS.add(line);
        } catch (IOException closed) {
            // storm-lab has ended.
        }
        Runtime.getRuntime().halt(1);
    }
}
