package stormlab.acks;

import java.util.Queue;
import org.apache.storm.executor.bolt.BoltExecutor;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.tuple.AddressedTuple;
import org.apache.storm.utils.JCQueue;
import stormlab.reflect.Reflection;
import stormlab.waits.WakingQueue;

/** Lets the senders of a few acks run the acker's executor, which takes less time than waking its thread. */
final class SharedAcker {
    /** After this many messages, the sender leaves the rest to the acker's own thread. */
    private static final int MESSAGES_MAX = 256;

    private final BoltExecutor executor;
    private final Queue<AddressedTuple> pendingEmits;
    private int messages;

    private SharedAcker(BoltExecutor executor) {
        this.executor = executor;
        pendingEmits = executor.getPendingEmits();
    }

    /** Call it on the acker's thread. */
    static void share(TopologyContext context, OutputCollector collector) {
        Object delegate = Reflection.findValue(collector, "delegate");
        BoltExecutor executor = (BoltExecutor) Reflection.findValue(delegate, "executor");
        // A task hook is the user's code, which may rely on having one thread.
        if (executor != null && context.getHooks().isEmpty() && !AckHooks.hasStormBatches(executor.getTopoConf())) {
            WakingQueue<?> queue = Reflection.get(JCQueue.class, executor.getReceiveQueue(), "recvQueue");
            queue.shareWork(new SharedAcker(executor)::consume);
        }
    }

    private boolean consume() {
        messages = 0;
        executor.getReceiveQueue().consume(executor, () -> messages++ < MESSAGES_MAX && pendingEmits.isEmpty());
        return messages < MESSAGES_MAX && pendingEmits.isEmpty();
    }
}
