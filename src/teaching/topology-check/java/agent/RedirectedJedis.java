package stormlab.check;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The classes of Jedis call these methods in place of Java's; see private-redis.ts. Each connection then goes to the check's own Redis. */
public final class RedirectedJedis {
    private static final int PORT = Integer.getInteger("storm-lab.check.redis", 0);
    /** Any other command counts as a write. */
    private static final Pattern READS = Pattern.compile("PING|QUIT|SELECT|CLIENT|HELLO|INFO|AUTH|TIME|DBSIZE|MULTI|(UN)?WATCH|KEYS|TYPE"
        + "|P?TTL|H?M?GET(ALL|BIT|RANGE)?|H?EXISTS|H(KEYS|VALS)|(H|L|STR)LEN|[HSZ]?SCAN|L(RANGE|INDEX)|S(M?ISMEMBER|MEMBERS)|[SZ]CARD"
        + "|Z(SCORE|(REV)?RANK|(REV)?RANGE(BY\\w+)?)|(Z|PF|BIT)COUNT");

    private RedirectedJedis() {}

    public static InetAddress[] getAllByName(String host) {
        return new InetAddress[] {InetAddress.getLoopbackAddress()};
    }

    public static void connect(Socket socket, SocketAddress named, int timeoutMs) throws IOException {
        socket.connect(new InetSocketAddress("127.0.0.1", PORT), timeoutMs);
    }

    public static OutputStream getOutputStream(Socket socket) throws IOException {
        return new CommandStream(socket.getOutputStream());
    }

    /** A write is a step of its task, unless a state of Storm makes it. Such a state is asked for its values, so its keys are left out. */
    private static void record(List<String> words) {
        WatchedTask task = WatchedTask.CURRENT.get();
        if (task == null) return;
        boolean isOfState = task.isInMapState
            || Arrays.stream(new Throwable().getStackTrace()).anyMatch(frame -> frame.getClassName().contains(".storm.redis.state."));
        if (!isOfState) task.step(() -> null, "write", Json.object("text", "Redis"));
        int stride = words.get(0).equalsIgnoreCase("MSET") ? 2 : words.size();
        for (int at = 1; isOfState && at < words.size(); at += stride)
            if (RunStore.get("redis/" + words.get(at)) == null) RunStore.put("redis/" + words.get(at), "");
    }

    /** Passes whole commands on. A command is an array of bulk strings. Source: the specification of Redis's protocol, RESP. */
    private static final class CommandStream extends OutputStream {
        private final OutputStream socket;
        private final ByteArrayOutputStream command = new ByteArrayOutputStream();
        /** The line or the word that is being written. */
        private final ByteArrayOutputStream part = new ByteArrayOutputStream();
        private final List<String> words = new ArrayList<>();
        private int wordCount;
        /** -1: a line comes next, which has a count or a length. */
        private int wordBytes = -1;

        CommandStream(OutputStream socket) {
            this.socket = socket;
        }

        @Override
        public void write(int each) throws IOException {
            command.write(each);
            part.write(each);
            if (wordBytes < 0 ? each != '\n' : part.size() < wordBytes + 2) return;
            String text = new String(part.toByteArray(), 0, part.size() - 2, StandardCharsets.UTF_8);
            part.reset();
            if (wordBytes >= 0) addWord(text);
            else if (text.startsWith("*")) wordCount = Integer.parseInt(text.substring(1));
            else wordBytes = Integer.parseInt(text.substring(1));
        }

        private void addWord(String word) throws IOException {
            wordBytes = -1;
            words.add(word);
            if (words.size() < wordCount) return;
            if (!READS.matcher(words.get(0).toUpperCase(Locale.ROOT)).matches()) record(words);
            socket.write(command.toByteArray());
            command.reset();
            words.clear();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
