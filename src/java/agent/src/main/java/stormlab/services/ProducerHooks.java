package stormlab.services;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import stormlab.reflect.Reflection;

/**
 * Keeps a Kafka producer's socket open until a local broker has read everything. With acks=0, a producer older than
 * 0.10.2 never waits for a response, so it could close its socket before storm-lab's broker has found the socket's
 * owner. {@code ServicesAgent} makes the producers call these methods before they close.
 */
public final class ProducerHooks {
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long POLL_MS = 2;
    private static final int BUFFER_BYTES = 1024;

    private ProducerHooks() {}

    /** Takes the SyncProducer of the Scala client. */
    public static void closeSyncProducer(Object producer) {
        Object blocking = Reflection.findValue(producer, "blockingChannel");
        awaitBroker(Reflection.findValue(blocking, "channel", "kafka$network$BlockingChannel$$channel"));
    }

    /** Takes a SelectionKey of the Java client 0.8, or the PlaintextTransportLayer of a later one. */
    public static void closeConnection(Object connection) {
        // Consumers use the same classes.
        if (Thread.currentThread().getName().startsWith("kafka-producer-network-thread")) {
            awaitBroker(
                    connection instanceof SelectionKey
                            ? ((SelectionKey) connection).channel()
                            : Reflection.findValue(connection, "socketChannel"));
        }
    }

    /** Half-closes the connection, and waits until the broker closes its end. */
    private static void awaitBroker(Object connection) {
        SocketChannel channel = (SocketChannel) connection;
        if (channel == null
                || !channel.isConnected()
                || !channel.socket().getInetAddress().isLoopbackAddress()) {
            return;
        }
        long deadline = System.nanoTime() + WAIT_NANOS;
        try {
            channel.shutdownOutput();
            channel.configureBlocking(false);
            while (channel.read(ByteBuffer.allocate(BUFFER_BYTES)) >= 0 && System.nanoTime() < deadline) {
                Thread.sleep(POLL_MS);
            }
        } catch (IOException broken) {
            // The connection has already ended.
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
