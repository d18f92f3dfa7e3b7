package stormlab.throughput;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.apache.storm.Config;
import org.apache.storm.messaging.TaskMessage;
import org.apache.storm.messaging.netty.IServer;
import org.apache.storm.messaging.netty.MessageDecoder;
import org.apache.storm.messaging.netty.SaslStormServerHandler;
import org.apache.storm.messaging.netty.StormServerHandler;
import org.apache.storm.serialization.KryoValuesDeserializer;
import org.apache.storm.shade.io.netty.buffer.ByteBuf;
import org.apache.storm.shade.io.netty.buffer.Unpooled;
import org.apache.storm.shade.io.netty.channel.Channel;
import org.apache.storm.shade.io.netty.channel.ChannelHandlerContext;
import org.apache.storm.shade.io.netty.util.concurrent.EventExecutor;
import org.apache.storm.utils.ObjectReader;
import stormlab.reflect.Reflection;

/**
 * Storm's decoder, which leaves a connection to a plain reading thread once its peer has logged in. For a few tuples at
 * a time, Netty's buffers and handlers cost more than the tuples do.
 *
 * <p>Only one of the two threads reads a connection at a time, and they change between two messages. Netty gets it back
 * for anything but an ordinary message, and at the end of the stream. It also does all writing and closing.
 */
public final class DirectReads extends MessageDecoder {
    private Connection connection;
    private boolean staysWithNetty;

    public DirectReads(KryoValuesDeserializer deserializer) {
        super(deserializer);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
        super.channelReadComplete(context);
        Channel channel = context.channel();
        if (staysWithNetty || actualReadableBytes() > 0 || !channel.config().isAutoRead() || !channel.isActive()) {
            return;
        }
        if (connection == null) {
            staysWithNetty = hasSeveralThreads(channel) || hasThreadBatches(channel);
            // Storm removes the login's handler only when the login has succeeded.
            SocketChannel socket = DirectWrites.findPlainSocket(channel, SaslStormServerHandler.class);
            if (socket == null || staysWithNetty) {
                return;
            }
            connection = new Connection(channel, socket);
        }
        connection.takeFromNetty();
    }

    /** A user has asked for them with {@code storm.messaging.netty.server_worker_threads}. */
    private static boolean hasSeveralThreads(Channel channel) {
        for (EventExecutor thread : channel.eventLoop().parent()) {
            if (thread != channel.eventLoop()) {
                return true;
            }
        }
        return false;
    }

    /**
     * With {@code topology.producer.batch.size}, each thread collects its own batch for a queue. If two threads took
     * turns, the tuples that one has collected would be overtaken, or never be delivered.
     */
    private static boolean hasThreadBatches(Channel channel) {
        Map<String, Object> conf = Reflection.get(getServer(channel), "topoConf");
        return ObjectReader.getInt(conf.get(Config.TOPOLOGY_PRODUCER_BATCH_SIZE), 1) > 1;
    }

    private static IServer getServer(Channel channel) {
        return Reflection.get(channel.pipeline().get(StormServerHandler.class), "server");
    }

    /** The thread that reads all connections. It starts with the first one. */
    private static final class Reader {
        static final ByteBuffer BUFFER = ByteBuffer.allocateDirect(Frames.BYTES_MAX);
        static final Selector SELECTOR;

        static {
            try {
                SELECTOR = Selector.open();
            } catch (IOException thrown) {
                throw new UncheckedIOException(thrown);
            }
            Thread thread = new Thread(Reader::run, "Worker-Receiver");
            thread.setDaemon(true);
            thread.start();
        }

        private static void run() {
            Set<SelectionKey> ready = SELECTOR.selectedKeys();
            while (true) {
                readReady(ready);
            }
        }

        private static void readReady(Set<SelectionKey> ready) {
            try {
                SELECTOR.select();
            } catch (IOException thrown) {
                throw new UncheckedIOException(thrown);
            }
            for (SelectionKey key : ready) {
                ((Connection) key.attachment()).read();
            }
            ready.clear();
        }
    }

    private static final class Connection {
        private final Channel channel;
        private final SocketChannel socket;
        private final SelectionKey key;
        private final ChannelHandlerContext handlerContext;
        private final StormServerHandler handler;
        private final IServer server;
        private final String peer;

        /** Between two reads, it holds the beginning of a message. */
        private final byte[] bytes = new byte[Frames.BYTES_MAX];

        private int length;

        Connection(Channel channel, SocketChannel socket) throws ClosedChannelException {
            this.channel = channel;
            this.socket = socket;
            handlerContext = channel.pipeline().context(StormServerHandler.class);
            handler = (StormServerHandler) handlerContext.handler();
            server = getServer(channel);
            peer = channel.remoteAddress().toString();
            key = socket.register(Reader.SELECTOR, 0, this);
            // A socket stays open until each of its selectors has noticed the close.
            channel.closeFuture().addListener(closed -> Reader.SELECTOR.wakeup());
        }

        void takeFromNetty() {
            channel.config().setAutoRead(false);
            key.interestOps(SelectionKey.OP_READ);
            Reader.SELECTOR.wakeup();
        }

        void read() {
            if (!fill()) {
                returnToNetty();
                return;
            }
            List<TaskMessage> messages = new ArrayList<>();
            int used = Frames.decode(bytes, length, messages);
            length -= used;
            System.arraycopy(bytes, used, bytes, 0, length);
            try {
                server.received(messages, peer, channel);
            } catch (Throwable thrown) {
                handler.exceptionCaught(handlerContext, thrown);
            }
            if (Frames.isUnusual(bytes, length)) {
                returnToNetty();
            }
        }

        /** Returns false at the end of the stream. */
        private boolean fill() {
            ByteBuffer buffer = Reader.BUFFER;
            buffer.clear().limit(bytes.length - length);
            int count;
            try {
                count = socket.read(buffer);
            } catch (IOException broken) {
                // Netty's next read fails too, or finds the end.
                return false;
            }
            if (count > 0) {
                buffer.flip();
                buffer.get(bytes, length, count);
                length += count;
            }
            return count >= 0;
        }

        private void returnToNetty() {
            ByteBuf rest = Unpooled.copiedBuffer(bytes, 0, length);
            length = 0;
            try {
                key.interestOps(0);
                channel.eventLoop().execute(() -> {
                    channel.config().setAutoRead(true);
                    channel.pipeline().fireChannelRead(rest);
                });
            } catch (CancelledKeyException | RejectedExecutionException closed) {
                key.cancel();
            }
        }
    }
}
