package stormlab.evidence;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.storm.daemon.Task;
import org.apache.storm.executor.Executor;
import org.apache.storm.task.IBolt;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import stormlab.reflect.Reflection;
import stormlab.stalls.ExecutorThreads;

/**
 * Follows which record of which partition each tuple descends from, in a local run with windows. The tuples between two
 * tasks keep their order, so the origins travel in a queue beside them.
 */
final class Origins {
    private static final Map<Task, Origins> BY_TASK = new ConcurrentHashMap<>();
    private static final Map<String, Queue<Origin>> LINKS = new ConcurrentHashMap<>();
    private static final ThreadLocal<Executor> EXECUTOR =
            ThreadLocal.withInitial(() -> ExecutorThreads.list().get(Thread.currentThread()));

    /** The origin of the tuple that the thread is executing, and the id of the message that it is emitting. */
    private static final ThreadLocal<Origin> INPUT = new ThreadLocal<>();

    private static final ThreadLocal<Object> MESSAGE_ID = new ThreadLocal<>();

    /** Set at a spout's first emit, by a hook that only a local run has. */
    private static volatile boolean isLocal;

    private final TopologyContext context;
    private final boolean hasWindows;
    private final AtomicLong records = new AtomicLong();

    /** A record, numbered in the order in which its task emitted it. */
    static final class Origin {
        final String partition;
        final long number;

        Origin(String partition, long number) {
            this.partition = partition;
            this.number = number;
        }
    }

    private Origins(Task task) {
        context = Reflection.get(task, "userTopologyContext");
        hasWindows = context.getRawTopology().get_bolts().values().stream()
                .anyMatch(bolt ->
                        String.valueOf(bolt.get_common().get_json_conf()).contains("bolts.window.length"));
    }

    /** Returns null unless the thread is executing a tuple that is followed. */
    static Origin getInput() {
        return INPUT.get();
    }

    static void setInput(Origin origin) {
        if (!LINKS.isEmpty()) {
            INPUT.set(origin);
        }
    }

    static void setMessageId(Object messageId) {
        if (!isLocal) {
            isLocal = true;
        }
        MESSAGE_ID.set(messageId);
    }

    /** A tuple that a task emits without an input begins a partition of that task. */
    static void noteEmit(Task task, String stream, List<Object> values, List<Integer> targets) {
        Origins sender = isLocal && isData(stream) ? BY_TASK.computeIfAbsent(task, Origins::new) : null;
        if (sender == null || !sender.hasWindows) {
            return;
        }
        Origin origin = INPUT.get();
        if (origin == null) {
            origin = new Origin(sender.namePartition(stream, values), sender.records.incrementAndGet());
        }
        for (Integer target : targets) {
            sender.getLink(task.getTaskId(), target).add(origin);
        }
    }

    /** Returns null if the tuple is not followed. */
    static Origin take(IBolt bolt, Tuple tuple) {
        Executor executor = LINKS.isEmpty() || !isData(tuple.getSourceStreamId()) ? null : EXECUTOR.get();
        if (executor == null) {
            return null;
        }
        for (Task task : Reflection.<List<Task>>get(Executor.class, executor, "idToTask")) {
            if (task != null && task.getTaskObject() == bolt) {
                Origins receiver = BY_TASK.computeIfAbsent(task, Origins::new);
                return receiver.getLink(tuple.getSourceTask(), task.getTaskId()).poll();
            }
        }
        return null;
    }

    private static boolean isData(String stream) {
        return !stream.startsWith("__") && !stream.startsWith("$");
    }

    private Queue<Origin> getLink(int sender, int receiver) {
        return LINKS.computeIfAbsent(
                context.getStormId() + " " + sender + " " + receiver, key -> new ConcurrentLinkedQueue<>());
    }

    /** Kafka's spout has the partition in its message id, or in its default fields. */
    private String namePartition(String stream, List<Object> values) {
        Object messageId = MESSAGE_ID.get();
        Object partition = messageId == null ? null : Reflection.findValue(messageId, "topicPart");
        Fields fields = context.getThisOutputFields(stream);
        if (partition == null && fields.contains("topic") && fields.contains("partition")) {
            partition = values.get(fields.fieldIndex("topic")) + "-" + values.get(fields.fieldIndex("partition"));
        }
        String id = context.getThisComponentId();
        if (partition != null) {
            return partition.toString();
        }
        return context.getComponentTasks(id).size() == 1 ? id : id + "[" + context.getThisTaskIndex() + "]";
    }
}
