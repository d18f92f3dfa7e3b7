// check: fails state-in-memory in loans
// The spout replays its batches, but starts over after a kill.
import java.io.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.trident.*;
import org.apache.storm.trident.operation.*;
import org.apache.storm.trident.operation.builtin.*;
import org.apache.storm.trident.spout.IBatchSpout;
import org.apache.storm.trident.state.*;
import org.apache.storm.trident.state.map.*;
import org.apache.storm.trident.testing.*;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.tuple.*;

class Loans implements IBatchSpout {
    private static final String[] BOOKS = {"atlas", "poems", "atlas", "novel", "poems", "atlas"};
    private final Map<Long, Integer> starts = new HashMap<>();

    public void emitBatch(long id, TridentCollector collector) {
        int start = starts.computeIfAbsent(id, unused -> 2 * starts.size());
        for (int i = start; i < Math.min(start + 2, BOOKS.length); i++) collector.emit(new Values(BOOKS[i]));
    }

    public Fields getOutputFields() {
        return new Fields("book");
    }

    public Map<String, Object> getComponentConfiguration() {
        return null;
    }

    public void open(Map<String, Object> conf, TopologyContext context) {}

    public void ack(long id) {}

    public void close() {}
}

class FileMap implements IBackingMap<TransactionalValue> {
    private final File file;
    private Map<Object, Long[]> rows = new HashMap<>();

    FileMap(String name) {
        file = new File(name);
        if (!file.exists()) return;
        try (ObjectInputStream input = new ObjectInputStream(new FileInputStream(file))) {
            rows = (Map<Object, Long[]>) input.readObject();
        } catch (IOException | ClassNotFoundException thrown) {
            throw new IllegalStateException(thrown);
        }
    }

    public List<TransactionalValue> multiGet(List<List<Object>> keys) {
        List<TransactionalValue> values = new ArrayList<>();
        for (List<Object> key : keys) {
            Long[] row = rows.get(key.get(0));
            values.add(row == null ? null : new TransactionalValue<>(row[0], row[1]));
        }
        return values;
    }

    public void multiPut(List<List<Object>> keys, List<TransactionalValue> values) {
        for (int i = 0; i < keys.size(); i++) {
            Long[] row = {values.get(i).getTxid(), (Long) values.get(i).getVal()};
            rows.put(keys.get(i).get(0), row);
        }
        synchronized (FileMap.class) {
            try (ObjectOutputStream output = new ObjectOutputStream(new FileOutputStream(file))) {
                output.writeObject(rows);
            } catch (IOException thrown) {
                throw new UncheckedIOException(thrown);
            }
        }
    }
}

class Library {
    public static void main(String[] args) throws Exception {
        Loans spout = new Loans();
        StateFactory factory = (conf, metrics, index, tasks) -> TransactionalMap.build(new FileMap("lent-" + index + ".bin"));
        TridentTopology topology = new TridentTopology();
        topology.newStream("loans", spout).groupBy(new Fields("book"))
            .persistentAggregate(factory, new Count(), new Fields("lent")).parallelismHint(2);
        new LocalCluster().submitTopology("library", new Config(), topology.build());
    }
}
