package stormlab.throughput;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import org.apache.storm.messaging.netty.INettySerializable;
import org.apache.storm.messaging.netty.NettySerializableMessageEncoder;
import org.apache.storm.shade.io.netty.bootstrap.Bootstrap;
import org.apache.storm.shade.io.netty.buffer.ByteBuf;
import org.apache.storm.shade.io.netty.channel.Channel;
import org.apache.storm.shade.io.netty.channel.ChannelFuture;
import org.apache.storm.shade.io.netty.channel.ChannelOption;
import org.apache.storm.shade.io.netty.channel.ChannelOutboundHandlerAdapter;
import org.apache.storm.shade.io.netty.channel.EventLoopGroup;
import org.apache.storm.shade.io.netty.channel.MultiThreadIoEventLoopGroup;
import org.apache.storm.shade.io.netty.channel.nio.NioIoHandler;
import org.apache.storm.shade.io.netty.channel.socket.nio.NioSocketChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class DirectWritesTest {
    private final EventLoopGroup netty = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final Random random = new Random(1);
    private Channel channel;
    private Socket receiver;

    private record Batch(byte[] bytes) implements INettySerializable {
        @Override
        public void write(ByteBuf target) {
            target.writeBytes(bytes);
        }

        @Override
        public int encodeLength() {
            return bytes.length;
        }
    }

    @BeforeEach
    void connect() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            channel = new Bootstrap()
                    .group(netty)
                    .channel(NioSocketChannel.class)
                    .option(ChannelOption.SO_SNDBUF, 64 * 1024)
                    .handler(NettySerializableMessageEncoder.INSTANCE)
                    .connect(server.getLocalSocketAddress())
                    .sync()
                    .channel();
            receiver = server.accept();
        }
    }

    @AfterEach
    void close() throws IOException {
        receiver.close();
        netty.shutdownGracefully();
    }

    @Test
    void keepsTheOrderWhenTheSocketFillsUpAndEmpties() throws Exception {
        for (int round = 0; round < 20; round++) {
            ChannelFuture last = write(100);
            assertTrue(last.isSuccess());
            while (channel.isWritable() || sent.size() < 1 << 20) {
                last = write(random.nextInt(20) == 0 ? 100_000 : random.nextInt(1, 30_000));
            }
            assertArrayEquals(sent.toByteArray(), receiver.getInputStream().readNBytes(sent.size()));
            last.await();
            sent.reset();
        }
    }

    @Test
    void leavesAnEncryptedConnectionToNetty() throws Exception {
        CountDownLatch mayRun = new CountDownLatch(1);
        channel.pipeline().addFirst("ssl", new ChannelOutboundHandlerAdapter());
        netty.submit(() -> {
            mayRun.await();
            return null;
        });
        ChannelFuture encrypted = write(100);
        assertFalse(encrypted.isDone());
        mayRun.countDown();
        encrypted.sync();
    }

    @Test
    void aWriteToAClosedConnectionFails() throws Exception {
        assertTrue(write(100).isSuccess());
        channel.close().sync();
        assertFalse(write(100).await().isSuccess());
    }

    private ChannelFuture write(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        sent.writeBytes(bytes);
        return DirectWrites.write(channel, new Batch(bytes));
    }
}
