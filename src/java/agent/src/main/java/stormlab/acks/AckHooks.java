package stormlab.acks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.IntPredicate;
import org.apache.storm.Config;
import org.apache.storm.daemon.Acker;
import org.apache.storm.daemon.Task;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.executor.ExecutorTransfer;
import org.apache.storm.policy.IWaitStrategy;
import org.apache.storm.tuple.AddressedTuple;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.utils.ObjectReader;
import org.apache.storm.utils.Utils;
import stormlab.reflect.Reflection;
import stormlab.waits.Burst;

/**
 * The methods through which Storm's rewritten classes reach each task's {@link AckSender}. Storm's own code still
 * routes and counts each message, and calls the task's hooks. See storm-rewrites.ts.
 */
public final class AckHooks {
    /** The senders that an executor's thread flushes before it waits. */
    private static final ThreadLocal<List<AckSender>> OF_THREAD = ThreadLocal.withInitial(ArrayList::new);

    /** By task id. A worker's process runs one topology. */
    private static volatile AckHooks[] ofTasks = new AckHooks[0];

    private final AckSender sender;
    private volatile Thread flusher;

    private AckHooks(ExecutorTransfer transfer) {
        WorkerState worker = Reflection.get(ExecutorTransfer.class, transfer, "workerData");
        Map<String, Object> conf = worker.getTopologyConf();
        // The debug log shows each message.
        boolean isAllowed = !Reflection.<Boolean>get(ExecutorTransfer.class, transfer, "isDebug")
                && !ObjectReader.getBoolean(conf.get(Config.TOPOLOGY_DEBUG), false)
                && !hasStormBatches(conf);
        IntPredicate acceptsBatches = isAllowed ? new Peers(worker)::acceptsBatches : task -> false;
        sender = new AckSender(acceptsBatches, System::nanoTime, isAllowed ? Sweeper::wake : () -> {});
        Sweeper.add(sender);
    }

    /** Replaces {@code Task.sendUnanchored} for a spout's inits, and for a bolt's acks, fails and timeout resets. */
    public static void send(
            Task task, String stream, List<Object> values, ExecutorTransfer transfer, Queue<AddressedTuple> pending) {
        Tuple message = task.getTuple(stream, values);
        List<Integer> ackers = task.getOutgoingTasks(stream, values);
        for (int i = 0; i < ackers.size(); i++) {
            send(ackers.get(i), message, transfer, pending);
        }
    }

    /** Replaces {@code ExecutorTransfer.tryTransfer} for a bolt's emits, which include an acker's replies. */
    public static boolean emit(ExecutorTransfer transfer, AddressedTuple tuple, Queue<AddressedTuple> pending) {
        if (Acker.ACKER_COMPONENT_ID.equals(tuple.tuple.getSourceComponent())) {
            return send(tuple.dest, tuple.tuple, transfer, pending);
        }
        return transfer.tryTransfer(tuple, pending);
    }

    /** Replaces {@code IWaitStrategy.idle} in an executor's loop, whether it waits for input or for room. */
    public static int idle(IWaitStrategy strategy, int count) throws InterruptedException {
        List<AckSender> senders = OF_THREAD.get();
        for (int i = 0; i < senders.size(); i++) {
            if (senders.get(i).isBusy()) {
                senders.get(i).flush();
            }
        }
        return strategy.idle(count);
    }

    /** Storm's optional batches belong to one thread, so no other thread can send for its executor. */
    static boolean hasStormBatches(Map<String, Object> conf) {
        return ObjectReader.getInt(conf.get(Config.TOPOLOGY_PRODUCER_BATCH_SIZE), 1) > 1
                || ObjectReader.getInt(conf.get(Config.TOPOLOGY_TRANSFER_BATCH_SIZE), 1) > 1;
    }

    private static boolean send(int receiver, Tuple message, ExecutorTransfer transfer, Queue<AddressedTuple> pending) {
        AckHooks[] all = ofTasks;
        int task = message.getSourceTask();
        AckHooks hooks = task < all.length && all[task] != null ? all[task] : create(task, transfer);
        return hooks.sender.send(receiver, message, transfer, pending, hooks.isOnExecutorThread());
    }

    private static synchronized AckHooks create(int task, ExecutorTransfer transfer) {
        AckHooks[] all = Arrays.copyOf(ofTasks, Math.max(ofTasks.length, task + 1));
        if (all[task] == null) {
            all[task] = new AckHooks(transfer);
            ofTasks = all;
        }
        return all[task];
    }

    /** Nothing tells when one of a component's own threads has finished its work, so their messages never wait. */
    private boolean isOnExecutorThread() {
        Thread thread = Thread.currentThread();
        if (flusher == null && thread instanceof Utils.SmartThread && !Burst.isServing()) {
            flusher = thread;
            OF_THREAD.get().add(sender);
        }
        return thread == flusher;
    }
}
