package stormlab.local;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.storm.Constants;
import org.apache.storm.daemon.worker.Worker;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.tuple.AddressedTuple;
import org.apache.storm.tuple.TupleImpl;
import org.apache.storm.utils.JCQueue;
import org.apache.storm.utils.ObjectReader;
import stormlab.launcher.Launcher;

/** Gives the bolts their last ticks, in the order that last-ticks.ts has planned. */
final class LastTicks {
    /**
     * An extra wait for tuples that are between two workers or in a ShellBolt's subprocess while all queues are empty.
     */
    private static final long TRANSIT_MS = 100;

    private volatile boolean isCancelled;

    /** Starts sending the ticks in the background. The monitor reports when the ticks are done. */
    void start(String topologyId, List<Map<String, Object>> plan) {
        Launcher.startDaemon("storm-lab-ticks", () -> send(topologyId, plan));
    }

    /** Stops sending ticks and waiting for bolts. */
    void cancel() {
        isCancelled = true;
    }

    private synchronized void send(String topologyId, List<Map<String, Object>> plan) {
        try {
            List<WorkerState> workers = new ArrayList<>();
            for (Worker worker : LocalWorkers.list()) {
                workers.add(LocalWorkers.getState(worker));
            }
            workers.removeIf(worker -> !worker.getTopologyId().equals(topologyId));
            for (Map<String, Object> bolt : plan) {
                int seconds = ObjectReader.getInt(bolt.get("tickSecs"));
                if (seconds > 0) {
                    Thread.sleep(TRANSIT_MS);
                }
                if (isCancelled) {
                    return;
                }
                for (WorkerState worker : workers) {
                    finishBolt(worker, (String) bolt.get("id"), seconds);
                }
            }
        } catch (InterruptedException | RuntimeException | LinkageError thrown) {
            System.err.println("Could not send the final tick to the bolts: " + thrown);
        }
        Monitor.countTickRound();
    }

    /**
     * Sends the bolt's executors a tick unless seconds is 0. Returns when they have drained their queues, or when the
     * run stops.
     */
    private void finishBolt(WorkerState worker, String id, int seconds) throws InterruptedException {
        for (Map.Entry<List<Long>, JCQueue> executor :
                worker.getExecutorReceiveQueueMap().entrySet()) {
            if (!id.equals(
                    worker.getTaskToComponent().get(executor.getKey().get(0).intValue()))) {
                continue;
            }
            JCQueue queue = executor.getValue();
            if (seconds > 0) {
                queue.publish(createSystemTuple(worker, Constants.SYSTEM_TICK_STREAM_ID, seconds));
            }
            // The first flush sends the bolt's output. Once the executor dequeues the second flush, the first has
            // completed.
            for (int i = 0; i < 2; i++) {
                queue.publish(createSystemTuple(worker, Constants.SYSTEM_FLUSH_STREAM_ID));
            }
            queue.flush();
            while (queue.size() > 0 && !isCancelled) {
                Thread.sleep(1);
            }
        }
    }

    private static AddressedTuple createSystemTuple(WorkerState worker, String stream, Object... values) {
        TupleImpl tuple = new TupleImpl(
                worker.getWorkerTopologyContext(),
                Arrays.asList(values),
                Constants.SYSTEM_COMPONENT_ID,
                (int) Constants.SYSTEM_TASK_ID,
                stream);
        return new AddressedTuple(AddressedTuple.BROADCAST_DEST, tuple);
    }
}
