import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** StormLabAgent.java lets the clients of Kafka and ZooKeeper call these methods. */
public final class StormLabKafka {
    /** Null means that the program uses a broker of its own, in which storm-lab changes nothing. */
    private static final Integer PORT = Integer.getInteger("storm-lab.service.kafka");
    private static final int CREATE_MS = 15_000;
    private static final long RETRY_MS = 50;
    /** A poll of storm-kafka-client takes 200 ms by default. */
    private static final long POLL_MS_MAX = 3000;
    /** Source of these two and of the messages: Kafka's protocol guide, Metadata, version 0. */
    private static final short METADATA = 3;
    private static final short LEADER_NOT_AVAILABLE = 5;

    private static final Pattern TOPIC = Pattern.compile("[\\w.-]{1,249}");
    private static final Pattern BROKERS_PATH = Pattern.compile(".*?(/brokers/(?:topics/([^/]+)/partitions|(?:ids|topics)(?:/.*)?))");
    private static final Set<String> TOPICS = new LinkedHashSet<>();

    /** Takes what a client was told to read: a name, a partition, or several. Anything else only shows that the program reads Kafka. */
    public static synchronized void noteTopics(Object named) {
        boolean isPartition = named != null && named.getClass().getName().endsWith(".TopicPartition");
        if (named instanceof Map) noteTopics(((Map<?, ?>) named).keySet());
        else if (named instanceof Iterable) for (Object each : (Iterable<?>) named) noteTopics(each);
        else if (isPartition) noteTopics(named.toString().replaceAll("-\\d+$", ""));
        else if (named instanceof String && TOPICS.contains(named)) return;
        else if (named instanceof String && TOPIC.matcher((String) named).matches()) {
            TOPICS.add((String) named);
            if (PORT != null) createTopic((String) named);
        }
        // StormLabMonitor.java reads it.
        System.setProperty("storm-lab.kafka.topics", String.join(",", TOPICS));
    }

    /** storm-lab's broker has its znodes at the root, so the chroot of the author's broker is left out. */
    public static String mapServers(String servers) {
        return PORT == null || servers == null ? servers : servers.replaceAll("/.*", "");
    }

    /** Such a chroot may also be part of a path. Many projects have a copy of storm-kafka, whose topic shows only here. */
    public static String mapPath(String path) {
        Matcher matcher = BROKERS_PATH.matcher(String.valueOf(path));
        if (!matcher.matches()) return path;
        if (matcher.group(2) != null) noteTopics(matcher.group(2));
        return PORT == null ? path : matcher.group(1);
    }

    /** Waits for the executors that Storm has told to end. */
    public static void awaitExecutors() {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(POLL_MS_MAX);
        try {
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                boolean isEnding = thread != Thread.currentThread() && thread.isInterrupted() && thread.getName().contains("-executor[");
                if (isEnding) TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** A broker creates a topic when it is asked for it. The old spouts ask only ZooKeeper, and fail if the topic is not there. */
    private static void createTopic(String topic) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CREATE_MS);
        try (Socket socket = new Socket("127.0.0.1", PORT)) {
            socket.setSoTimeout(CREATE_MS);
            while (fetchError(socket, topic) == LEADER_NOT_AVAILABLE && System.nanoTime() < deadline) Thread.sleep(RETRY_MS);
        } catch (IOException thrown) {
            System.err.println("storm-lab could not create the topic " + topic + ": " + thrown);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static short fetchError(Socket socket, String topic) throws IOException {
        byte[] name = topic.getBytes(StandardCharsets.US_ASCII);
        ByteBuffer request = ByteBuffer.allocate(20 + name.length);
        // The size, the call, its version, its number, a client without a name, and one topic.
        request.putInt(request.capacity() - 4).putShort(METADATA).putShort((short) 0).putInt(0).putShort((short) 0);
        socket.getOutputStream().write(request.putInt(1).putShort((short) name.length).put(name).array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        // The number of the call comes first, then the brokers with id, host and port, and then the topics with their errors.
        ByteBuffer response = ByteBuffer.wrap(bytes);
        int at = 8;
        for (int brokers = response.getInt(4); brokers > 0; brokers--) at += 10 + response.getShort(at + 4);
        return response.getShort(at + 4);
    }
}
