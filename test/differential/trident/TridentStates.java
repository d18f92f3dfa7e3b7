import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.storm.task.IMetricsContext;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.state.BaseStateUpdater;
import org.apache.storm.trident.state.State;
import org.apache.storm.trident.state.StateFactory;
import org.apache.storm.trident.state.map.IBackingMap;
import org.apache.storm.trident.state.map.MapState;
import org.apache.storm.trident.state.map.NonTransactionalMap;
import org.apache.storm.trident.state.map.SnapshottableMap;
import org.apache.storm.trident.state.map.TransactionalMap;
import org.apache.storm.trident.testing.MemoryMapState;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.tuple.Values;

/** The states that descriptions name. Each task has one of its own. */
final class TridentStates {
    static StateFactory createFactory(String guarantee) {
        return guarantee.equals("opaque") ? new MemoryMapState.Factory() : new MapFactory(guarantee.equals("transactional"));
    }

    record MapFactory(boolean isTransactional) implements StateFactory {
        @Override
        public State makeState(Map<String, Object> conf, IMetricsContext metrics, int partition, int partitions) {
            MapState<Object> map = isTransactional ? TransactionalMap.build(new Backing<>()) : NonTransactionalMap.build(new Backing<>());
            return new SnapshottableMap<>(map, new Values("$total"));
        }
    }

    static final class Backing<T> implements IBackingMap<T> {
        private final Map<List<Object>, T> stored = new HashMap<>();

        @Override
        public List<T> multiGet(List<List<Object>> keys) {
            List<T> values = new ArrayList<>();
            for (List<Object> key : keys) values.add(stored.get(key));
            return values;
        }

        @Override
        public void multiPut(List<List<Object>> keys, List<T> values) {
            for (int i = 0; i < keys.size(); i++) stored.put(keys.get(i), values.get(i));
        }
    }

    record CountingFactory() implements StateFactory {
        @Override
        public State makeState(Map<String, Object> conf, IMetricsContext metrics, int partition, int partitions) {
            return new CountingState();
        }
    }

    static final class CountingState implements State {
        long txid;
        long commits;

        @Override
        public void beginCommit(Long txid) {
            this.txid = txid;
        }

        @Override
        public void commit(Long txid) {
            commits++;
        }
    }

    static final class CountingUpdater extends BaseStateUpdater<CountingState> {
        @Override
        public void updateState(CountingState state, List<TridentTuple> tuples, TridentCollector collector) {
            collector.emit(new Values(state.txid, state.commits, (long) tuples.size()));
        }
    }
}
