package stormlab.bridge;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.storm.Config;
import org.apache.storm.executor.Executor;
import org.apache.storm.executor.ExecutorTransfer;
import org.apache.storm.executor.bolt.BoltOutputCollectorImpl;
import org.apache.storm.task.GeneralTopologyContext;
import org.apache.storm.utils.ObjectReader;
import org.apache.storm.utils.Utils;
import stormlab.reflect.Reflection;

/** Gives the executor of an old component an {@link Outbox} and an {@link Inbox}, at the component's first emit. */
final class OldEmits {
    /** Ends the search among collectors that refer to each other. */
    private static final int WRAPPERS_MAX = 12;

    private static final Field BOLT_TRANSFER = findField(BoltOutputCollectorImpl.class, "ExecutorTransfer");

    /** The field that leads from a collector towards its executor, or null. */
    private static final ClassValue<Field> INNER = new ClassValue<Field>() {
        @Override
        protected Field computeValue(Class<?> type) {
            // A check limits and paces the tuples itself.
            boolean isOfCheck = type.getName().startsWith("stormlab.check.");
            return isOfCheck ? null : findField(type, "\\w*Collector|SpoutExecutor|BoltExecutor");
        }
    };

    private OldEmits() {}

    /**
     * Call before each emit: waits for room in the outbox, and returns the collector. Does nothing for one without an
     * executor, such as a mock.
     */
    static <C> C prepare(C collector) {
        Object outer = collector;
        for (int depth = 0; outer != null && depth < WRAPPERS_MAX; depth++) {
            Field field = INNER.get(outer.getClass());
            Object inner = field == null ? null : read(field, outer);
            if (inner instanceof Executor) {
                prepare(outer, (Executor) inner);
                break;
            }
            outer = inner;
        }
        return collector;
    }

    private static void prepare(Object collector, Executor executor) {
        boolean isBolt = collector instanceof BoltOutputCollectorImpl;
        Object transfer = isBolt ? read(BOLT_TRANSFER, collector) : executor.getExecutorTransfer();
        if (transfer instanceof Outbox) {
            ((Outbox) transfer).awaitRoom();
        } else if (!hasBatches(executor.getTopoConf())) {
            ExecutorTransfer outbox = install(executor);
            if (isBolt) {
                Reflection.set(collector, BOLT_TRANSFER.getName(), outbox);
            }
        }
    }

    private static synchronized ExecutorTransfer install(Executor executor) {
        if (!(executor.getExecutorTransfer() instanceof Outbox)) {
            boolean isOnCycle = isOnCycle(executor.getWorkerTopologyContext(), executor.getComponentId());
            Outbox.install(executor, Inbox.install(executor), isOnCycle);
        }
        return executor.getExecutorTransfer();
    }

    /** Storm 2's optional batches belong to one thread, so no other thread can send an executor's tuples. */
    private static boolean hasBatches(Map<String, Object> conf) {
        return ObjectReader.getInt(conf.get(Config.TOPOLOGY_PRODUCER_BATCH_SIZE), 1) > 1
                || ObjectReader.getInt(conf.get(Config.TOPOLOGY_TRANSFER_BATCH_SIZE), 1) > 1;
    }

    private static boolean isOnCycle(GeneralTopologyContext context, String component) {
        Set<String> reached = new HashSet<>();
        Deque<String> unvisited = new ArrayDeque<>();
        for (String source = component; source != null; source = unvisited.poll()) {
            for (Map<String, ?> ofStream : context.getTargets(source).values()) {
                for (String target : ofStream.keySet()) {
                    if (!Utils.isSystemId(target) && reached.add(target)) {
                        unvisited.add(target);
                    }
                }
            }
        }
        return reached.contains(component);
    }

    /** Finds a field by the simple name of its type, because the names of fields differ between versions of Storm. */
    private static Field findField(Class<?> owner, String typePattern) {
        for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && field.getType().getSimpleName().matches(typePattern)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        return null;
    }

    /** Unlike {@link Reflection#read}, it does not repeat the access check for each tuple. */
    private static Object read(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException thrown) {
            throw new IllegalStateException(thrown);
        }
    }
}
