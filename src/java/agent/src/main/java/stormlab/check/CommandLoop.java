package stormlab.check;

import java.util.List;
import java.util.function.Predicate;
import org.apache.storm.Constants;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.tuple.AddressedTuple;
import org.apache.storm.tuple.TupleImpl;
import org.apache.storm.tuple.Values;
import stormlab.channel.Channel;
import stormlab.channel.Message;

/** Serves the methods of {@code CheckWorker} in messages.ts while a worker runs. */
final class CommandLoop {
    /**
     * Spouts keep pending tuples in two buckets, and each tick drops the older one. Source: SpoutExecutor of Storm 2.8.
     */
    private static final int SPOUT_BUCKETS = 2;

    private final WorkerState state;
    private final Relay relay;

    CommandLoop(WorkerState state, Relay relay) {
        this.state = state;
        this.relay = relay;
    }

    /** Serves commands until {@code kill} arrives, and returns that call for the caller to reply to. */
    Message serveUntilKill() throws InterruptedException {
        while (true) {
            Message message = Channel.receive();
            if (message.getMethod().equals("kill")) {
                return message;
            }
            if (message.getMethod().equals("probe")) {
                // Exclude Storm's system executor, which does not use our wait strategy.
                Activity.report(state.getLocalExecutors().size() - 1);
            } else {
                dispatch(message);
                Activity.count();
            }
        }
    }

    private void dispatch(Message message) throws InterruptedException {
        switch (message.getMethod()) {
            case "deliver":
                relay.deliver(message.getInt(0), message.getArgument(1));
                break;
            case "allowBatches":
                TridentCoordinator.allowBatches(message.getInt(0));
                break;
            case "replay":
                replay(message.getInt(0), message.getArgument(1));
                break;
            case "closeWindows":
                closeWindows(message.getArgument(0));
                break;
            case "execute":
                execute(Command.parse(message.getArgument(0)));
                break;
            default:
                throw new IllegalArgumentException("unknown method " + message.getMethod());
        }
    }

    private void execute(Command command) throws InterruptedException {
        switch (command) {
            case CALL:
                DrpcCalls.setWaiting(false);
                break;
            case STOP:
                CheckWorker.stopSpouts();
                break;
            case TICK:
                tick(task -> task.tickSecs > 0, 1);
                break;
            case EXPIRE:
                tick(WatchedTask::isSpout, SPOUT_BUCKETS);
                break;
            case EXPIRE_INTERNAL:
                tick(task -> task.isSpout() && task.isInternal(), SPOUT_BUCKETS);
                break;
            case RESUME:
                Scenario.current().endPause();
                tellTasks(command);
                break;
            default:
                tellTasks(command);
        }
    }

    private static void tellTasks(Command command) {
        for (WatchedTask task : WatchedTask.ALL) {
            task.take(command);
        }
    }

    private static void replay(int spoutTask, List<Number> indexes) {
        for (WatchedTask task : WatchedTask.ALL) {
            if (task.id == spoutTask && task.isSpout()) {
                ((WatchedSpout) task).replay(indexes);
            }
        }
    }

    private static void closeWindows(String component) {
        for (WatchedTask task : WatchedTask.ALL) {
            if (task.component.equals(component)) {
                task.take(Command.CLOSE_WINDOWS);
            }
        }
    }

    private void tick(Predicate<WatchedTask> isTarget, int count) throws InterruptedException {
        for (WatchedTask task : WatchedTask.ALL) {
            if (isTarget.test(task)) {
                sendTicks(task, count);
            }
        }
    }

    /** Sends tick tuples in place of Storm's timer. */
    private void sendTicks(WatchedTask task, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            TupleImpl tick = new TupleImpl(
                    state.getWorkerTopologyContext(),
                    new Values(task.tickSecs),
                    Constants.SYSTEM_COMPONENT_ID,
                    (int) Constants.SYSTEM_TASK_ID,
                    Constants.SYSTEM_TICK_STREAM_ID);
            state.getLocalReceiveQueues().get(task.id).publish(new AddressedTuple(AddressedTuple.BROADCAST_DEST, tick));
        }
    }
}
