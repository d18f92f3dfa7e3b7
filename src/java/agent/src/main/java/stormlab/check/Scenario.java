package stormlab.check;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.storm.utils.ObjectReader;

/** The instructions for one worker in one run. {@code StartCommand} in messages.ts explains each field. */
final class Scenario {
    /** The result of {@link #findFault} if no fault matches. */
    static final int NO_FAULT = -1;

    private static volatile Scenario current;

    private final Map<String, Object> fields;
    private final Set<String> ownClasses;

    /** The faults to inject. An entry is null if it was injected before this worker started. */
    private final List<Map<String, Object>> faults;

    private final AtomicInteger pausesOver = new AtomicInteger();

    Scenario(Map<String, Object> fields) {
        this.fields = fields;
        ownClasses = new HashSet<>(this.<List<String>>get("ownClasses"));
        faults = get("faults");
    }

    /** Returns the scenario of the worker that this process runs. */
    static Scenario current() {
        return current;
    }

    static void setCurrent(Scenario scenario) {
        current = scenario;
    }

    String getTopologyName() {
        return get("name");
    }

    int getWorkerIndex() {
        return ObjectReader.getInt(get("worker"));
    }

    int getWorkerCount() {
        return ObjectReader.getInt(get("workers"));
    }

    int getTuplesMax() {
        return ObjectReader.getInt(get("tuplesMax"));
    }

    /** Returns a limit defined in limits.ts. */
    int getLimit(String name) {
        return ObjectReader.getInt(getEntry("limits", name));
    }

    String getOverlay() {
        return get("overlay");
    }

    Map<String, String> getStore() {
        return get("store");
    }

    /** Returns Trident's saved progress, or null if this is not a Trident topology. */
    Map<String, Object> getTridentProgress() {
        return get("trident");
    }

    List<Map<String, String>> getDrpcCalls() {
        return get("calls");
    }

    /** Returns the recorded input to replay for a spout, or null to use the spout's own values. */
    List<String> getRecordedInput(String spout) {
        return getEntry("recordedInput", spout);
    }

    List<Map<String, Object>> getKafkaPartitions(String spout) {
        return getEntry("partitions", spout);
    }

    boolean isReference() {
        return get("isReference");
    }

    boolean isReversed() {
        return "reversed".equals(get("input"));
    }

    boolean readsClock() {
        return get("readsClock");
    }

    boolean reachesOutside() {
        return get("reachesOutside");
    }

    boolean isOwnClass(String name) {
        return ownClasses.contains(name);
    }

    /** Returns the worker of each task. Storm's own components have one task, in the first worker. */
    List<Number> getPlacement(String component) {
        List<Number> workers = getEntry("placement", component);
        return workers == null ? Collections.singletonList(0) : workers;
    }

    /** Returns the index of the message before which the spouts pause next. */
    int getNextPause() {
        List<Number> pauses = get("pauses");
        int next = pausesOver.get();
        return next < pauses.size() ? pauses.get(next).intValue() : Integer.MAX_VALUE;
    }

    void endPause() {
        pausesOver.incrementAndGet();
    }

    /** Returns the indexes of the messages that a spout's task leaves out. */
    Set<Integer> listOmissions(String component, int taskIndex) {
        List<Map<String, Object>> omissions = get("omissions");
        Set<Integer> indexes = new HashSet<>();
        for (Map<String, Object> each : omissions) {
            if (namesTask(each, component, taskIndex)) {
                indexes.add(ObjectReader.getInt(each.get("index")));
            }
        }
        return indexes;
    }

    /**
     * Returns the position of the task's fault whose {@code counter} has this value. The counters are step, tuple,
     * message and txid.
     */
    int findFault(String component, int taskIndex, String counter, int value) {
        for (int i = 0; i < faults.size(); i++) {
            Map<String, Object> fault = faults.get(i);
            if (fault != null
                    && namesTask(fault, component, taskIndex)
                    && ObjectReader.getInt(fault.get(counter), -1) == value) {
                return i;
            }
        }
        return NO_FAULT;
    }

    String getFaultKind(int position) {
        return (String) faults.get(position).get("kind");
    }

    int countEarlierFaults() {
        return Collections.frequency(faults, null);
    }

    private static boolean namesTask(Map<String, Object> reference, String component, int taskIndex) {
        return component.equals(reference.get("component"))
                && ObjectReader.getInt(reference.get("taskIndex")) == taskIndex;
    }

    private <T> T getEntry(String field, String key) {
        return this.<Map<String, T>>get(field).get(key);
    }

    @SuppressWarnings("unchecked")
    private <T> T get(String field) {
        return (T) fields.get(field);
    }
}
