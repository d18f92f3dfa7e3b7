package stormlab.services;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.ISTORE;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import stormlab.bytecode.ClassFiles;

/**
 * Puts a few instructions at the start of some methods of Java and of the services' clients. Decision 128 says why.
 *
 * <p>Java's own classes cannot call ours, so they read system properties. address-mapping.ts sets these:
 *
 * <ul>
 *   <li>{@code storm-lab.host.NAME}: the address of a host.
 *   <li>{@code storm-lab.host-of-port.N} and {@code storm-lab.port.N}: where a connection to this port of any host
 *       goes.
 *   <li>{@code storm-lab.service.NAME}: the port of a service that storm-lab runs.
 * </ul>
 */
public final class ServicesAgent implements ClassFileTransformer {
    private static final String KAFKA_HOOKS = "stormlab/services/KafkaHooks";
    private static final int REDIS_MS = 2000;
    private static final String STRING = "Ljava/lang/String;";
    private static final String STRING_TO_STRING = "(" + STRING + ")" + STRING;

    /** What changes a method: by its class, and then by a pattern for the start of its name and descriptor. */
    private final Map<String, Map<Pattern, UnaryOperator<MethodVisitor>>> adapters = new HashMap<>();

    public static void premain(String args, Instrumentation instrumentation) throws UnmodifiableClassException {
        ServicesAgent agent = new ServicesAgent();
        agent.watchTopics();
        agent.closeAfterPoll();
        boolean hasServices = System.getProperties().stringPropertyNames().stream()
                .anyMatch(key -> key.startsWith("storm-lab.service."));
        if (hasServices) {
            agent.mapAddresses();
        }
        if (isOpenRedis(Integer.getInteger("storm-lab.service.redis"))) {
            agent.dropRedisPasswords();
        }
        instrumentation.addTransformer(agent, true);
        if (hasServices) {
            instrumentation.retransformClasses(InetAddress.class, InetSocketAddress.class);
        }
    }

    private void mapAddresses() {
        // Since Java 14, ZooKeeper's clients 3.4.13 and 3.4.14 take this text for the name of the host.
        System.setProperty("storm-lab.host.127.0.0.1/<unresolved>", "127.0.0.1");
        prepend(
                "java/net/InetAddress",
                "getAllByName\\(" + STRING + "\\)",
                code -> replaceHost(code, "storm-lab.host.", ALOAD, 0, 0));
        prepend("java/net/InetSocketAddress", "createUnresolved\\(", code -> replaceAddress(code, 0));
        prepend("java/net/InetSocketAddress", "<init>\\(" + STRING + "I\\)", code -> replaceAddress(code, 1));
        prepend("java/net/InetSocketAddress", "<init>\\(Ljava/net/InetAddress;I\\)", code -> replacePort(code, 2));
    }

    /** A spout has its topics from arguments, files or fields. Only the calls of its client tell them for certain. */
    private void watchTopics() {
        for (String owner : new String[] {"storm/kafka/KafkaConfig", "org/apache/storm/kafka/KafkaConfig"}) {
            prepend(owner, "<init>\\(L[^;]+;" + STRING, code -> noteTopics(code, 2));
        }
        prepend("org/apache/storm/kafka/spout/KafkaSpout", "<init>\\(L", code -> noteTopics(code, 1));
        prepend(
                "org/apache/kafka/clients/consumer/KafkaConsumer",
                "(subscribe|assign|partitionsFor)\\(L",
                code -> noteTopics(code, 1));
        prepend(
                "kafka/javaapi/consumer/ZookeeperConsumerConnector",
                "createMessageStreams\\w*\\(L",
                code -> noteTopics(code, 1));
        prepend("kafka/api/FetchRequestBuilder", "addFetch\\(" + STRING, code -> noteTopics(code, 1));
        prepend("org/apache/zookeeper/ZooKeeper", "<init>\\(" + STRING, code -> replaceText(code, "mapServers"));
        prepend(
                "org/apache/zookeeper/ZooKeeper",
                "(getChildren|getData|exists)\\(" + STRING,
                code -> replaceText(code, "mapPath"));
    }

    /**
     * Storm closes a spout 100 ms after it has interrupted its thread. Old consumers go on polling, and then refuse a
     * second thread.
     */
    private void closeAfterPoll() {
        for (String owner : new String[] {
            "org/apache/storm/kafka/spout/KafkaSpout", "org/apache/kafka/clients/consumer/KafkaConsumer"
        }) {
            prepend(
                    owner,
                    "close\\(\\)",
                    code -> code.visitMethodInsn(INVOKESTATIC, KAFKA_HOOKS, "awaitExecutors", "()V", false));
        }
    }

    /** The Redis at this port may be the user's own, with a password. Null means that there is none. */
    private static boolean isOpenRedis(Integer port) {
        if (port == null) {
            return false;
        }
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
        prepend("redis/clients/jedis/BinaryClient", "setPassword\\(" + STRING, code -> {
            code.visitInsn(ACONST_NULL);
            code.visitVarInsn(ASTORE, 1);
        });
        adapt("redis/clients/jedis/BinaryJedis", "auth\\(" + STRING + "\\)", ServicesAgent::returnOk);
    }

    /** Puts instructions at the start of a method. They must have no branch, so that its frames stay true. */
    private void prepend(String owner, String method, Consumer<MethodVisitor> instructions) {
        adapt(owner, method, code -> new MethodVisitor(ASM9, code) {
            @Override
            public void visitCode() {
                super.visitCode();
                instructions.accept(code);
            }
        });
    }

    private void adapt(String owner, String method, UnaryOperator<MethodVisitor> adapter) {
        adapters.computeIfAbsent(owner, name -> new HashMap<>()).put(Pattern.compile(method), adapter);
    }

    @Override
    public byte[] transform(
            ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] original) {
        Map<Pattern, UnaryOperator<MethodVisitor>> methods = adapters.get(name);
        return methods == null ? null : ClassFiles.transform(original, bytes -> adaptMethods(bytes, methods));
    }

    private static byte[] adaptMethods(byte[] bytes, Map<Pattern, UnaryOperator<MethodVisitor>> methods) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassVisitor visitor = new ClassVisitor(ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String method, String descriptor, String signature, String[] exceptions) {
                MethodVisitor code = super.visitMethod(access, method, descriptor, signature, exceptions);
                for (Map.Entry<Pattern, UnaryOperator<MethodVisitor>> each : methods.entrySet()) {
                    if (each.getKey().matcher(method + descriptor).lookingAt()) {
                        return each.getValue().apply(code);
                    }
                }
                return code;
            }
        };
        new ClassReader(bytes).accept(visitor, 0);
        return writer.toByteArray();
    }

    /** Writes a body that returns "OK". Without a visitor, ASM drops the old one. */
    private static MethodVisitor returnOk(MethodVisitor code) {
        code.visitLdcInsn("OK");
        code.visitInsn(ARETURN);
        code.visitMaxs(0, 0);
        return null;
    }

    private static void noteTopics(MethodVisitor code, int variable) {
        code.visitVarInsn(ALOAD, variable);
        code.visitMethodInsn(INVOKESTATIC, KAFKA_HOOKS, "noteTopics", "(Ljava/lang/Object;)V", false);
    }

    /** Passes the first argument through a method of {@code KafkaHooks}. */
    private static void replaceText(MethodVisitor code, String method) {
        code.visitVarInsn(ALOAD, 1);
        code.visitMethodInsn(INVOKESTATIC, KAFKA_HOOKS, method, STRING_TO_STRING, false);
        code.visitVarInsn(ASTORE, 1);
    }

    /** The variable after that of the host has the port. */
    private static void replaceAddress(MethodVisitor code, int host) {
        replaceHost(code, "storm-lab.host-of-port.", ILOAD, host + 1, host);
        replacePort(code, host + 1);
    }

    /** {@code host = System.getProperty(prefix + key, host)} */
    private static void replaceHost(MethodVisitor code, String prefix, int loadKey, int key, int host) {
        pushName(code, prefix, loadKey, key);
        code.visitVarInsn(ALOAD, host);
        code.visitMethodInsn(
                INVOKESTATIC, "java/lang/System", "getProperty", "(" + STRING + STRING + ")" + STRING, false);
        code.visitVarInsn(ASTORE, host);
    }

    /** {@code port = Integer.getInteger("storm-lab.port." + port, port)} */
    private static void replacePort(MethodVisitor code, int port) {
        pushName(code, "storm-lab.port.", ILOAD, port);
        code.visitVarInsn(ILOAD, port);
        code.visitMethodInsn(
                INVOKESTATIC, "java/lang/Integer", "getInteger", "(" + STRING + "I)Ljava/lang/Integer;", false);
        code.visitMethodInsn(INVOKEVIRTUAL, "java/lang/Integer", "intValue", "()I", false);
        code.visitVarInsn(ISTORE, port);
    }

    private static void pushName(MethodVisitor code, String prefix, int load, int variable) {
        code.visitLdcInsn(prefix);
        code.visitVarInsn(load, variable);
        code.visitMethodInsn(
                INVOKESTATIC,
                "java/lang/String",
                "valueOf",
                (load == ILOAD ? "(I)" : "(Ljava/lang/Object;)") + STRING,
                false);
        code.visitMethodInsn(INVOKEVIRTUAL, "java/lang/String", "concat", STRING_TO_STRING, false);
    }
}
