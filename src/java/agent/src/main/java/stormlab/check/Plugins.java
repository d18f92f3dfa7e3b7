package stormlab.check;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.ArrayList;
import java.util.Map;
import org.apache.storm.hooks.BaseTaskHook;
import org.apache.storm.hooks.info.BoltExecuteInfo;
import org.apache.storm.hooks.info.EmitInfo;
import org.apache.storm.policy.IWaitStrategy;
import org.apache.storm.task.GeneralTopologyContext;
import org.apache.storm.tuple.TupleImpl;

/** The classes that Storm's worker finds by their names in its conf. */
public final class Plugins {
    private Plugins() {}

    /** Observes the tuples of all tasks, including the acker's. */
    public static final class Hook extends BaseTaskHook {
        @Override
        public void emit(EmitInfo info) {
            for (Integer task : info.outTasks) {
                Activity.noteEmitTo(task);
            }
            Activity.count();
        }

        @Override
        public void boltExecute(BoltExecuteInfo info) {
            Activity.count();
        }
    }

    /** The wait strategy, which an executor calls on its own thread when it is idle. */
    public static final class Idle implements IWaitStrategy {
        private static final long SLEEP_MS = 2;

        @Override
        public void prepare(Map<String, Object> conf, WaitSituation situation) {}

        @Override
        public int idle(int count) throws InterruptedException {
            WatchedTask task = WatchedTask.CURRENT.get();
            if (task != null) {
                task.runCommands();
            }
            Activity.countIdle();
            Thread.sleep(SLEEP_MS);
            return count + 1;
        }
    }

    /** Serializes nested tuples. A window emits a late tuple as a value, which Storm itself cannot serialize. */
    public static final class TupleSerializer extends Serializer<TupleImpl> {
        @Override
        public void write(Kryo kryo, Output output, TupleImpl tuple) {
            output.writeInt(tuple.getSourceTask());
            output.writeString(tuple.getSourceStreamId());
            kryo.writeObject(output, new ArrayList<>(tuple.getValues()));
        }

        @Override
        @SuppressWarnings("unchecked")
        public TupleImpl read(Kryo kryo, Input input, Class<? extends TupleImpl> type) {
            GeneralTopologyContext context = CheckWorker.getState().getWorkerTopologyContext();
            int task = input.readInt();
            String stream = input.readString();
            return new TupleImpl(
                    context, kryo.readObject(input, ArrayList.class), context.getComponentId(task), task, stream);
        }
    }
}
