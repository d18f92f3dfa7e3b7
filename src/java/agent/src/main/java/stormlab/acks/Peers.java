package stormlab.acks;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.storm.daemon.worker.BackPressureTracker;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.generated.NodeInfo;
import org.apache.storm.messaging.IConnection;
import org.apache.storm.messaging.netty.BackPressureStatus;
import org.apache.storm.messaging.netty.Client;
import org.apache.storm.messaging.netty.StormClientHandler;
import org.apache.storm.shade.io.netty.channel.Channel;
import org.apache.storm.shade.io.netty.channel.ChannelHandler;
import org.apache.storm.shade.io.netty.channel.ChannelHandlerContext;
import org.apache.storm.shade.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.storm.shade.io.netty.channel.ChannelPipeline;
import org.apache.storm.shade.io.netty.util.AttributeKey;
import stormlab.reflect.Reflection;

/**
 * Knows which workers unpack batches. Storm's worker greets each new connection with its back pressure status, and ours
 * marks the worker id in it, which Storm only logs. The mark counts for that connection alone, so a worker of another
 * release, or one without tuning, may take the port at any time.
 */
public final class Peers {
    /** A new format of {@link AckBatch} needs a new mark. */
    private static final String MARK = "+ack-batches-1";

    private static final AttributeKey<Boolean> IS_MARKED = AttributeKey.valueOf(MARK);
    private static final Field CHANNEL = Reflection.open(Client.class, "channelRef");

    private final WorkerState worker;
    private final AtomicReference<Map<Integer, NodeInfo>> nodesOfTasks;

    Peers(WorkerState worker) {
        this.worker = worker;
        nodesOfTasks = Reflection.get(WorkerState.class, worker, "cachedTaskToNodePort");
    }

    /** Replaces {@code BackPressureTracker.getCurrStatus}. */
    public static BackPressureStatus markStatus(BackPressureTracker tracker) {
        BackPressureStatus status = tracker.getCurrStatus();
        status.workerId += MARK;
        return status;
    }

    /** Replaces {@code ChannelPipeline.addLast} for the connections to other workers. */
    public static ChannelPipeline addHandler(ChannelPipeline pipeline, String name, ChannelHandler handler) {
        if (handler instanceof StormClientHandler) {
            pipeline.addLast(new MarkReader());
        }
        return pipeline.addLast(name, handler);
    }

    boolean acceptsBatches(int task) {
        if (worker.getLocalReceiveQueues().containsKey(task)) {
            return true;
        }
        NodeInfo node = nodesOfTasks.get().get(task);
        IConnection connection =
                node == null ? null : worker.getCachedNodeToPortSocket().get().get(node);
        if (!(connection instanceof Client)) {
            return false;
        }
        Channel channel = (Channel) ((AtomicReference<?>) Reflection.read(CHANNEL, connection)).get();
        return channel != null && channel.isActive() && channel.hasAttr(IS_MARKED);
    }

    private static final class MarkReader extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof BackPressureStatus
                    && String.valueOf(((BackPressureStatus) message).workerId).endsWith(MARK)) {
                context.channel().attr(IS_MARKED).set(true);
            }
            context.fireChannelRead(message);
        }
    }
}
