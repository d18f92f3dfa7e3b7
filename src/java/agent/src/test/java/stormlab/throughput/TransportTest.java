package stormlab.throughput;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.storm.Config;
import org.apache.storm.generated.NodeInfo;
import org.apache.storm.messaging.IConnection;
import org.apache.storm.messaging.TaskMessage;
import org.apache.storm.messaging.netty.Client;
import org.apache.storm.messaging.netty.Context;
import org.apache.storm.messaging.netty.ControlMessage;
import org.apache.storm.messaging.netty.ISaslServer;
import org.apache.storm.messaging.netty.SaslStormServerHandler;
import org.apache.storm.messaging.netty.StormServerHandler;
import org.apache.storm.shade.io.netty.bootstrap.ServerBootstrap;
import org.apache.storm.shade.io.netty.channel.Channel;
import org.apache.storm.shade.io.netty.channel.ChannelInitializer;
import org.apache.storm.shade.io.netty.channel.ChannelOption;
import org.apache.storm.shade.io.netty.channel.ChannelOutboundHandlerAdapter;
import org.apache.storm.shade.io.netty.channel.EventLoopGroup;
import org.apache.storm.shade.io.netty.channel.MultiThreadIoEventLoopGroup;
import org.apache.storm.shade.io.netty.channel.nio.NioIoHandler;
import org.apache.storm.shade.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.storm.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connects {@link Drainer}, {@link DirectWrites} and Storm's client to {@link DirectReads} and Storm's decoder. */
@Timeout(120)
class TransportTest {
    private static final String READER = "Worker-Receiver";
    private static final NodeInfo NODE = new NodeInfo("node", Set.of(1L));
    private static final Map<Integer, NodeInfo> NODES = Map.of(7, NODE);

    private final EventLoopGroup netty = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final BlockingQueue<Channel> accepted = new LinkedBlockingQueue<>();
    private final BlockingQueue<Delivery> delivered = new LinkedBlockingQueue<>();
    private final Semaphore mayDeliver = new Semaphore(1);
    private final Random random = new Random(1);
    private final Context clients = new Context();
    private final Drainer drainer = new Drainer();
    private final Server server = new Server();
    private int port;

    private record Delivery(Object message, String thread) {}

    /** Stands in for Storm's server, and has its settings in the same field. */
    private final class Server implements ISaslServer {
        final Map<String, Object> topoConf = new HashMap<>();

        @Override
        public void received(Object messages, String peer, Channel channel) throws InterruptedException {
            mayDeliver.acquire();
            mayDeliver.release();
            for (Object message : messages instanceof List<?> list ? list : List.of(messages)) {
                delivered.add(new Delivery(message, Thread.currentThread().getName()));
            }
        }

        @Override
        public void channelActive(Channel channel) {}

        @Override
        public void authenticated(Channel channel) {}

        @Override
        public String name() {
            return null;
        }

        @Override
        public String secretKey() {
            return null;
        }
    }

    @BeforeEach
    void listen() throws InterruptedException {
        Channel listener = new ServerBootstrap()
                .group(netty)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.SO_RCVBUF, 64 * 1024)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new DirectReads(null), new StormServerHandler(server));
                        accepted.add(channel);
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        port = ((InetSocketAddress) listener.localAddress()).getPort();
        Map<String, Object> conf = Utils.readDefaultConfig();
        conf.put(Config.STORM_MESSAGING_NETTY_BUFFER_SIZE, 64 * 1024);
        clients.prepare(conf);
    }

    @AfterEach
    void close() {
        netty.shutdownGracefully();
    }

    @Test
    void keepsTheOrderWhenTheSocketFillsUpAndMessagesAreLarge() throws Exception {
        try (IConnection client = connect()) {
            for (int round = 0; round < 20; round++) {
                List<TaskMessage> sent = new ArrayList<>();
                mayDeliver.acquire();
                for (int i = 0; i < 100; i++) {
                    boolean isLarge = random.nextInt(30) == 0;
                    sent.add(send(
                            client, isLarge ? Frames.BYTES_MAX + random.nextInt(-9, 9) : random.nextInt(1, 30_000)));
                }
                mayDeliver.release();
                for (TaskMessage message : sent) {
                    assertDelivered(message);
                }
            }
            sendUntilDirect(client);
        }
    }

    @Test
    void followsATaskToAnotherConnection() throws Exception {
        for (int i = 0; i < 2; i++) {
            try (IConnection client = connect()) {
                sendUntilDirect(client);
            }
        }
    }

    @Test
    void writesToTheNewSocketAfterAReconnect() throws Exception {
        try (IConnection client = connect()) {
            DirectWrites writes = new DirectWrites((Client) client);
            assertTrue(writes.tryWrite(List.of(createMessage(1))));
            delivered.take();
            accepted.take().close().sync();
            TaskMessage message = createMessage(100);
            while (writes.tryWrite(List.of(message))) {
                Thread.yield();
            }
            // Storm's client notices the closed connection when it sends, and loses those messages.
            while (accepted.isEmpty()) {
                client.send(List.of(message).iterator());
            }
            while (!writes.tryWrite(List.of(message))) {
                Thread.yield();
            }
            assertDelivered(message);
        }
    }

    @Test
    void leavesControlMessagesAndTheEndOfTheStreamToNetty() throws Exception {
        try (Socket peer = new Socket(InetAddress.getLoopbackAddress(), port)) {
            DataOutputStream out = new DataOutputStream(peer.getOutputStream());
            while (!write(out).equals(READER)) {
                Thread.yield();
            }
            out.writeShort(-100);
            assertEquals(ControlMessage.CLOSE_MESSAGE, delivered.take().message);
            write(out);
        }
        accepted.take().closeFuture().sync();
    }

    @Test
    void leavesAConnectionToNettyDuringItsLoginAndIfItIsEncrypted() throws Exception {
        try (Socket peer = new Socket(InetAddress.getLoopbackAddress(), port)) {
            DataOutputStream out = new DataOutputStream(peer.getOutputStream());
            Channel channel = accepted.take();
            channel.pipeline().addLast("login", new SaslStormServerHandler(server));
            for (int i = 0; i < 20; i++) {
                assertFalse(write(out).equals(READER));
            }
            channel.pipeline().replace("login", "ssl", new ChannelOutboundHandlerAdapter());
            assertNull(DirectWrites.findPlainSocket(channel, SaslStormServerHandler.class));
        }
    }

    @Test
    void deliversOnOneThreadIfEachThreadCollectsItsOwnBatches() throws Exception {
        server.topoConf.put(Config.TOPOLOGY_PRODUCER_BATCH_SIZE, 10);
        Set<String> threads = new HashSet<>();
        try (IConnection client = connect()) {
            for (int i = 0; i < 20; i++) {
                threads.add(assertDelivered(send(client, i % 5 == 0 ? Frames.BYTES_MAX : 10)));
            }
        }
        assertEquals(1, threads.size());
    }

    private IConnection connect() {
        Client client = (Client) clients.connect("topology", "127.0.0.1", port, new AtomicBoolean[0]);
        while (client.status() != Client.Status.Ready) {
            Thread.yield();
        }
        return client;
    }

    private void sendUntilDirect(IConnection client) throws InterruptedException {
        while (!assertDelivered(send(client, 10)).equals(READER)) {
            Thread.yield();
        }
    }

    private TaskMessage send(IConnection client, int length) {
        TaskMessage message = createMessage(length);
        drainer.add(message);
        drainer.send(NODES, Map.of(NODE, client));
        drainer.clear();
        return message;
    }

    /** Sends a message in several pieces, and returns the thread that has delivered it. */
    private String write(DataOutputStream out) throws IOException, InterruptedException {
        TaskMessage message = createMessage(10);
        out.writeShort(message.task());
        out.writeInt(message.message().length);
        out.write(message.message());
        return assertDelivered(message);
    }

    private TaskMessage createMessage(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return new TaskMessage(7, bytes);
    }

    private String assertDelivered(TaskMessage expected) throws InterruptedException {
        Delivery delivery = delivered.take();
        assertEquals(expected.task(), ((TaskMessage) delivery.message).task());
        assertArrayEquals(expected.message(), ((TaskMessage) delivery.message).message());
        return delivery.thread;
    }
}
