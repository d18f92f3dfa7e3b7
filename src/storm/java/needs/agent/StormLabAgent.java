import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Puts a few instructions at the start of some methods of Java and of the services' clients. Decision 128 says why.
 *
 * Java's own classes cannot call ours, so they read system properties. address-mapping.ts sets these:
 * - `storm-lab.host.NAME`: the address of a host.
 * - `storm-lab.host-of-port.N` and `storm-lab.port.N`: where a connection to this port of any host goes.
 * - `storm-lab.service.NAME`: the port of a service that storm-lab runs.
 */
public final class StormLabAgent implements ClassFileTransformer, Opcodes {
    /** Where a class file has its major version, and that of Java 17. StormLabRewriter.java says why ASM is told this one. */
    private static final int VERSION_AT = 6;
    private static final short KNOWN_VERSION = 61;
    private static final int REDIS_MS = 2000;
    private static final String TEXT = "Ljava/lang/String;";
    private static final String TEXT_TO_TEXT = "(" + TEXT + ")" + TEXT;

    /** The instructions by the class, and then by a pattern for the start of a method's name and descriptor. They have no branch. */
    private final Map<String, Map<Pattern, Consumer<MethodVisitor>>> starts = new HashMap<>();

    public static void premain(String args, Instrumentation instrumentation) throws UnmodifiableClassException {
        StormLabAgent agent = new StormLabAgent();
        agent.watchTopics();
        agent.closeAfterPoll();
        boolean hasServices = System.getProperties().stringPropertyNames().stream().anyMatch(key -> key.startsWith("storm-lab.service."));
        if (hasServices) agent.mapAddresses();
        if (isOpenRedis(Integer.getInteger("storm-lab.service.redis"))) agent.dropRedisPasswords();
        instrumentation.addTransformer(agent, true);
        if (hasServices) instrumentation.retransformClasses(InetAddress.class, InetSocketAddress.class);
    }

    private void mapAddresses() {
        // Since Java 14, ZooKeeper's clients 3.4.13 and 3.4.14 take this text for the name of the host.
        System.setProperty("storm-lab.host.127.0.0.1/<unresolved>", "127.0.0.1");
        add("java/net/InetAddress", "getAllByName\\(" + TEXT + "\\)", code -> replaceHost(code, "storm-lab.host.", ALOAD, 0, 0));
        add("java/net/InetSocketAddress", "createUnresolved\\(", code -> replaceAddress(code, 0));
        add("java/net/InetSocketAddress", "<init>\\(" + TEXT + "I\\)", code -> replaceAddress(code, 1));
        add("java/net/InetSocketAddress", "<init>\\(Ljava/net/InetAddress;I\\)", code -> replacePort(code, 2));
    }

    /** A spout has its topics from arguments, files or fields. Only the calls of its client tell them for certain. */
    private void watchTopics() {
        for (String owner : new String[] {"storm/kafka/KafkaConfig", "org/apache/storm/kafka/KafkaConfig"})
            add(owner, "<init>\\(L[^;]+;" + TEXT, code -> noteTopics(code, 2));
        add("org/apache/storm/kafka/spout/KafkaSpout", "<init>\\(L", code -> noteTopics(code, 1));
        add("org/apache/kafka/clients/consumer/KafkaConsumer", "(subscribe|assign|partitionsFor)\\(L", code -> noteTopics(code, 1));
        add("kafka/javaapi/consumer/ZookeeperConsumerConnector", "createMessageStreams\\w*\\(L", code -> noteTopics(code, 1));
        add("kafka/api/FetchRequestBuilder", "addFetch\\(" + TEXT, code -> noteTopics(code, 1));
        add("org/apache/zookeeper/ZooKeeper", "<init>\\(" + TEXT, code -> replaceText(code, "mapServers"));
        add("org/apache/zookeeper/ZooKeeper", "(getChildren|getData|exists)\\(" + TEXT, code -> replaceText(code, "mapPath"));
    }

    /** Storm closes a spout 100 ms after it has interrupted its thread. Old consumers go on polling, and then refuse a second thread. */
    private void closeAfterPoll() {
        for (String owner : new String[] {"org/apache/storm/kafka/spout/KafkaSpout", "org/apache/kafka/clients/consumer/KafkaConsumer"})
            add(owner, "close\\(\\)", code -> code.visitMethodInsn(INVOKESTATIC, "StormLabKafka", "awaitExecutors", "()V", false));
    }

    /** The Redis at this port may be the user's own, with a password. Null means that there is none. */
    private static boolean isOpenRedis(Integer port) {
        if (port == null) return false;
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(REDIS_MS);
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() == '+';
        } catch (IOException away) {
            // A worker may start while the Redis of its cluster is down, and that one has no password.
            return true;
        }
    }

    /** A Redis without a password refuses each one. Jedis 2 and 3 send none if their client has null. */
    private void dropRedisPasswords() {
        add("redis/clients/jedis/BinaryClient", "setPassword\\(" + TEXT, code -> {
            code.visitInsn(ACONST_NULL);
            code.visitVarInsn(ASTORE, 1);
        });
        add("redis/clients/jedis/BinaryJedis", "auth\\(" + TEXT + "\\)", null);
    }

    /** Null in place of `start` means that the method only returns "OK". */
    private void add(String owner, String method, Consumer<MethodVisitor> start) {
        starts.computeIfAbsent(owner, name -> new HashMap<>()).put(Pattern.compile(method), start);
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] original) {
        Map<Pattern, Consumer<MethodVisitor>> methods = starts.get(name);
        if (methods == null) return null;
        byte[] bytes = original.clone();
        short version = ByteBuffer.wrap(bytes).getShort(VERSION_AT);
        ByteBuffer.wrap(bytes).putShort(VERSION_AT, (short) Math.min(version, KNOWN_VERSION));
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(bytes).accept(new ClassVisitor(ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String method, String descriptor, String signature, String[] exceptions) {
                MethodVisitor code = super.visitMethod(access, method, descriptor, signature, exceptions);
                for (Map.Entry<Pattern, Consumer<MethodVisitor>> each : methods.entrySet())
                    if (each.getKey().matcher(method + descriptor).lookingAt()) return change(code, each.getValue());
                return code;
            }
        }, 0);
        return ByteBuffer.wrap(writer.toByteArray()).putShort(VERSION_AT, version).array();
    }

    private static MethodVisitor change(MethodVisitor code, Consumer<MethodVisitor> start) {
        if (start != null) {
            return new MethodVisitor(ASM9, code) {
                @Override
                public void visitCode() {
                    super.visitCode();
                    start.accept(code);
                }
            };
        }
        code.visitLdcInsn("OK");
        code.visitInsn(ARETURN);
        code.visitMaxs(0, 0);
        return null;
    }

    private static void noteTopics(MethodVisitor code, int variable) {
        code.visitVarInsn(ALOAD, variable);
        code.visitMethodInsn(INVOKESTATIC, "StormLabKafka", "noteTopics", "(Ljava/lang/Object;)V", false);
    }

    /** Passes the first argument through a method of StormLabKafka.java. */
    private static void replaceText(MethodVisitor code, String method) {
        code.visitVarInsn(ALOAD, 1);
        code.visitMethodInsn(INVOKESTATIC, "StormLabKafka", method, TEXT_TO_TEXT, false);
        code.visitVarInsn(ASTORE, 1);
    }

    /** The variable after that of the host has the port. */
    private static void replaceAddress(MethodVisitor code, int host) {
        replaceHost(code, "storm-lab.host-of-port.", ILOAD, host + 1, host);
        replacePort(code, host + 1);
    }

    /** `host = System.getProperty(prefix + key, host)` */
    private static void replaceHost(MethodVisitor code, String prefix, int loadKey, int key, int host) {
        pushName(code, prefix, loadKey, key);
        code.visitVarInsn(ALOAD, host);
        code.visitMethodInsn(INVOKESTATIC, "java/lang/System", "getProperty", "(" + TEXT + TEXT + ")" + TEXT, false);
        code.visitVarInsn(ASTORE, host);
    }

    /** `port = Integer.getInteger("storm-lab.port." + port, port)` */
    private static void replacePort(MethodVisitor code, int port) {
        pushName(code, "storm-lab.port.", ILOAD, port);
        code.visitVarInsn(ILOAD, port);
        code.visitMethodInsn(INVOKESTATIC, "java/lang/Integer", "getInteger", "(" + TEXT + "I)Ljava/lang/Integer;", false);
        code.visitMethodInsn(INVOKEVIRTUAL, "java/lang/Integer", "intValue", "()I", false);
        code.visitVarInsn(ISTORE, port);
    }

    private static void pushName(MethodVisitor code, String prefix, int load, int variable) {
        code.visitLdcInsn(prefix);
        code.visitVarInsn(load, variable);
        code.visitMethodInsn(INVOKESTATIC, "java/lang/String", "valueOf", (load == ILOAD ? "(I)" : "(Ljava/lang/Object;)") + TEXT, false);
        code.visitMethodInsn(INVOKEVIRTUAL, "java/lang/String", "concat", TEXT_TO_TEXT, false);
    }
}
