package stormlab.throughput;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.storm.messaging.TaskMessage;
import org.apache.storm.messaging.netty.Client;
import org.apache.storm.messaging.netty.SaslStormClientHandler;
import org.apache.storm.shade.io.netty.buffer.Unpooled;
import org.apache.storm.shade.io.netty.channel.Channel;
import org.apache.storm.shade.io.netty.channel.ChannelHandler;
import org.apache.storm.shade.io.netty.channel.socket.nio.NioSocketChannel;
import stormlab.reflect.Reflection;

/**
 * Lets the transfer thread write its tuples to one client's socket itself. Storm hands each write to a thread of Netty,
 * and waking that thread costs more than the write.
 *
 * <p>Netty takes over whatever does not fit into the socket, and all later writes until it has caught up. So the order
 * of the bytes, back pressure and the handling of errors stay the same.
 */
final class DirectWrites {
    /** A worker has one transfer thread. */
    private static final byte[] BYTES = new byte[Frames.BYTES_MAX];

    private static final ByteBuffer BUFFER = ByteBuffer.allocateDirect(Frames.BYTES_MAX);

    private final AtomicReference<Channel> current;

    /** The client's counts of the messages that Netty has yet to write, has written, and has failed to write. */
    private final AtomicLong pending;

    private final AtomicInteger sent;
    private final AtomicInteger lost;

    private Channel channel;
    private SocketChannel socket;

    DirectWrites(Client client) {
        current = Reflection.get(Client.class, client, "channelRef");
        pending = Reflection.get(Client.class, client, "pendingMessages");
        sent = Reflection.get(Client.class, client, "messagesSent");
        lost = Reflection.get(Client.class, client, "messagesLost");
    }

    /**
     * Returns the socket if no handler encrypts the bytes, and the login, which has its own messages, is over.
     * Otherwise it returns null.
     */
    static SocketChannel findPlainSocket(Channel channel, Class<? extends ChannelHandler> login) {
        boolean isPlain = channel instanceof NioSocketChannel
                && channel.isActive()
                && channel.pipeline().get("ssl") == null
                && channel.pipeline().get(login) == null;
        return isPlain ? (SocketChannel) ((NioSocketChannel) channel).unsafe().ch() : null;
    }

    /** Returns false if it has written nothing, and the client must send the messages. */
    boolean tryWrite(List<TaskMessage> messages) {
        if (socket == null || channel != current.get()) {
            channel = current.get();
            socket = findPlainSocket(channel, SaslStormClientHandler.class);
        }
        int length = socket == null || pending.get() > 0 ? -1 : Frames.encode(messages, BYTES);
        if (length < 0) {
            return false;
        }
        BUFFER.clear();
        BUFFER.put(BYTES, 0, length).flip();
        int written;
        try {
            written = socket.write(BUFFER);
        } catch (IOException broken) {
            // The client meets the same error, reports it and reconnects.
            return false;
        }
        if (written == length) {
            sent.addAndGet(messages.size());
        } else {
            queueRest(written, length, messages.size());
        }
        return true;
    }

    private void queueRest(int start, int end, int count) {
        pending.addAndGet(count);
        channel.writeAndFlush(Unpooled.copiedBuffer(BYTES, start, end - start)).addListener(write -> {
            (write.isSuccess() ? sent : lost).addAndGet(count);
            pending.addAndGet(-count);
        });
    }
}
