package stormlab.waits;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.storm.executor.bolt.BoltExecutor;
import org.apache.storm.generated.SpoutSpec;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.tuple.MessageId;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.TupleImpl;
import org.apache.storm.utils.Utils;
import org.slf4j.LoggerFactory;
import stormlab.reflect.Reflection;

/**
 * Saves a task's windows while its topology is deactivated, acks their tuples, and restores them in the next worker.
 * Their spouts would otherwise replay them, and every other bolt would process them twice. See docs/design/java.md.
 */
final class SavedWindows {
    /** Maps the ids of the bolts whose spouts resume to their znodes. saved-windows.ts sets it. */
    private static final String PATHS_KEY = "storm-lab.java.windows";

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    /** The input counts as paused after this many looks without a change. */
    private static final int QUIET_LOOKS = 4;
    /** The results of the last saved tuples get this many looks to pass the other bolts, since no tree tracks them. */
    private static final int GRACE_LOOKS = 12;

    private static final ThreadLocal<List<SavedWindows>> OF_EXECUTOR = ThreadLocal.withInitial(ArrayList::new);

    private final TopologyContext context;
    private final OutputCollector collector;
    private final WindowContents contents;
    private final RunningAggregate aggregate;
    private final WindowStore store;

    /** The tuples that only the store could bring back. Null if nothing is stored. */
    private Set<Tuple> owned;
    /** Saved tuples that have yet to enter a window with other settings. */
    private final List<Tuple> unfed = new ArrayList<>();
    /** The open tuples at the last look. Null while the topology is active. */
    private List<Tuple> lastOpen;

    private long lookedAt = System.nanoTime();
    private int quietLooks;
    private int finishedLooks;
    /** True if {@code lastOpen} is saved, or cannot be. */
    private boolean isHandled;

    SavedWindows(
            Map<String, Object> conf,
            TopologyContext context,
            OutputCollector collector,
            WindowContents contents,
            RunningAggregate aggregate) {
        this.context = context;
        this.collector = collector;
        this.contents = contents;
        this.aggregate = aggregate;
        store = new WindowStore(conf, findPath(conf, context), context.getThisTaskIndex());
    }

    /** Returns null if this bolt's windows are not saved. */
    static String findPath(Map<String, Object> conf, TopologyContext context) {
        Map<?, ?> paths = (Map<?, ?>) conf.getOrDefault(PATHS_KEY, Collections.emptyMap());
        return (String) paths.get(context.getThisComponentId());
    }

    /** Called on an executor's thread, between its tuples. */
    static void lookAtAll(BoltExecutor executor) {
        for (SavedWindows each : OF_EXECUTOR.get()) {
            if (!each.unfed.isEmpty()) {
                each.feed(executor);
            }
            if (System.nanoTime() - each.lookedAt >= LOOK_NANOS) {
                each.look(executor.getWorkerData().getIsTopologyActive().get());
            }
        }
    }

    /** Restores what an earlier worker has saved. Call it on the executor's thread, before the triggers start. */
    void open(boolean hasState) {
        OF_EXECUTOR.get().add(this);
        store.unmarkOpen();
        WindowSnapshot snapshot = readSnapshot();
        if (snapshot == null) {
            return;
        }
        if (!snapshot.topologyId.equals(context.getStormId()) && readsFromStart()) {
            store.remove();
        } else if (contents.fits(snapshot)) {
            contents.restore(snapshot);
            aggregate.isInFields = snapshot.hasAggregateInFields;
            aggregate.startsOver = snapshot.hasAggregateInFields && !hasState;
            owned = new HashSet<>(contents.listOpen());
        } else {
            snapshot.tuples.stream().filter(saved -> !saved.isSeen).forEach(saved -> unfed.add(saved.toTuple(context)));
            owned = new HashSet<>(unfed);
        }
    }

    void close() {
        store.close();
    }

    private WindowSnapshot readSnapshot() {
        byte[] bytes = store.read();
        try {
            return bytes == null ? null : WindowSnapshot.decode(bytes);
        } catch (IOException | RuntimeException | LinkageError thrown) {
            String text = "the saved tuples of this bolt's open windows cannot be read, so its next results lack them";
            collector.reportError(new IllegalStateException(text, thrown));
            return null;
        }
    }

    /** Returns true if a Kafka spout for Storm 1 ignores the offsets of earlier submissions. */
    private boolean readsFromStart() {
        for (SpoutSpec spec : context.getRawTopology().get_spouts().values()) {
            if (String.valueOf(spec.get_common().get_json_conf()).contains("\"config.topics\"")) {
                Object config =
                        Reflection.findValue(Utils.getSetComponentObject(spec.get_spout_object()), "_spoutConfig");
                if (Boolean.TRUE.equals(Reflection.findValue(config, "ignoreZkOffsets", "forceFromStart"))) {
                    return true;
                }
            }
        }
        return false;
    }

    private void feed(BoltExecutor executor) {
        try {
            for (Tuple tuple : unfed) {
                executor.tupleActionFn(context.getThisTaskId(), (TupleImpl) tuple);
            }
        } catch (Exception thrown) {
            throw Utils.wrapInRuntime(thrown);
        }
        unfed.clear();
    }

    /** The next look retries after an error of ZooKeeper. */
    private void look(boolean isActive) {
        try {
            if (!isActive) {
                contents.runExclusively(this::lookWhileInactive);
            } else if (lastOpen != null) {
                store.unmarkOpen();
                lastOpen = null;
            } else if (owned != null) {
                contents.runExclusively(this::removeIfFinished);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (Exception thrown) {
            LoggerFactory.getLogger(SavedWindows.class).warn("Could not save the open windows: {}", thrown.toString());
        }
        lookedAt = System.nanoTime();
    }

    private Void lookWhileInactive() throws Exception {
        List<Tuple> open = contents.listOpen();
        if (!open.equals(lastOpen)) {
            store.markOpen(open.size(), null);
            lastOpen = open;
            quietLooks = 0;
            isHandled = false;
        } else if (!isHandled && ++quietLooks >= QUIET_LOOKS && contents.isSettled()) {
            save(open);
            isHandled = true;
        }
        return null;
    }

    private void save(List<Tuple> open) {
        WindowSnapshot snapshot = contents.takeSnapshot();
        if (contents.closesByTheClock || snapshot.tuples.isEmpty()) {
            remove();
            store.unmarkOpen();
            return;
        }
        snapshot.hasAggregateInFields = aggregate.isInFields;
        byte[] bytes;
        try {
            bytes = snapshot.encode();
        } catch (IOException | RuntimeException | StackOverflowError thrown) {
            store.markOpen(open.size(), String.valueOf(thrown.getMessage()).split("\n")[0]);
            return;
        }
        store.write(bytes, open.size(), contents.shape);
        owned = new HashSet<>(open);
        finishedLooks = 0;
        open.forEach(this::release);
        store.unmarkOpen();
    }

    /** Acks a tuple and takes it out of its trees. It acks a copy, because a stateful bolt delays its acks. */
    private void release(Tuple tuple) {
        if (!tuple.getMessageId().getAnchors().isEmpty()) {
            collector.ack(new TupleImpl(tuple));
            Reflection.set(tuple, "id", MessageId.makeUnanchored());
            Reflection.set(tuple, "processSampleStartTime", null);
        }
    }

    private Void removeIfFinished() {
        if (contents.listOpen().stream().anyMatch(owned::contains)) {
            finishedLooks = 0;
        } else if (++finishedLooks >= GRACE_LOOKS) {
            remove();
        }
        return null;
    }

    private void remove() {
        store.remove();
        owned = null;
    }
}
