package stormlab.throughput;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.apache.storm.messaging.netty.INettySerializable;
import org.apache.storm.messaging.netty.SaslStormClientHandler;
import org.apache.storm.shade.io.netty.buffer.ByteBuf;
import org.apache.storm.shade.io.netty.buffer.Unpooled;
import org.apache.storm.shade.io.netty.channel.Channel;
import org.apache.storm.shade.io.netty.channel.ChannelFuture;
import org.apache.storm.shade.io.netty.channel.DefaultChannelPromise;
import org.apache.storm.shade.io.netty.channel.socket.nio.NioSocketChannel;
import org.apache.storm.shade.io.netty.util.AttributeKey;
import org.apache.storm.shade.io.netty.util.concurrent.ImmediateEventExecutor;

/**
 * Lets the transfer thread write its tuples to the socket itself. Storm hands each write to a thread of Netty, and
 * waking that thread costs more than the write.
 *
 * <p>Netty takes over whatever does not fit into the socket, and all later writes until it has caught up. So the order
 * of the bytes, back pressure and the handling of errors stay the same.
 */
public final class DirectWrites {
    /** For a larger write, the wake-up hardly matters. */
    private static final int BYTES_MAX = 64 * 1024;

    private static final AttributeKey<DirectWrites> OF_CHANNEL = AttributeKey.valueOf(DirectWrites.class.getName());

    /** Only the transfer thread writes tuples, so a worker has one buffer. */
    private static final ThreadLocal<ByteBuf> BUFFER = ThreadLocal.withInitial(() -> Unpooled.buffer(BYTES_MAX));

    private final Channel channel;
    private boolean isPlain;

    /** The latest write that went to Netty, which completes them in order. */
    private ChannelFuture queued;

    private DirectWrites(Channel channel) {
        this.channel = channel;
    }

    /** Replaces {@code Channel.writeAndFlush} for a batch of tuples. */
    public static ChannelFuture write(Channel channel, Object batch) {
        DirectWrites writes = channel.attr(OF_CHANNEL).get();
        if (writes == null) {
            channel.attr(OF_CHANNEL).setIfAbsent(new DirectWrites(channel));
            writes = channel.attr(OF_CHANNEL).get();
        }
        return writes.write((INettySerializable) batch);
    }

    private synchronized ChannelFuture write(INettySerializable batch) {
        if ((queued != null && !queued.isDone()) || batch.encodeLength() > BYTES_MAX || !isPlain()) {
            return queue(batch);
        }
        ByteBuf encoded = BUFFER.get().clear();
        batch.write(encoded);
        ByteBuffer bytes = encoded.nioBuffer();
        try {
            ((SocketChannel) ((NioSocketChannel) channel).unsafe().ch()).write(bytes);
        } catch (IOException broken) {
            // Netty meets the same error, closes the channel and reports it.
            return queue(batch);
        }
        if (bytes.hasRemaining()) {
            return queue(Unpooled.copiedBuffer(bytes));
        }
        return new DefaultChannelPromise(channel, ImmediateEventExecutor.INSTANCE).setSuccess();
    }

    private ChannelFuture queue(Object message) {
        queued = channel.writeAndFlush(message);
        return queued;
    }

    /** Returns true if no handler encrypts the bytes, and the login, which writes its own messages, is over. */
    private boolean isPlain() {
        isPlain = isPlain
                || (channel instanceof NioSocketChannel
                        && channel.pipeline().get("ssl") == null
                        && channel.pipeline().get(SaslStormClientHandler.class) == null);
        return isPlain;
    }
}
