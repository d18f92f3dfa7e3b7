// check: fails file-overwritten in lent
// Two tasks keep their states in one file.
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
        FixedBatchSpout spout = new FixedBatchSpout(new Fields("book"), 2,
            new Values("atlas"), new Values("poems"), new Values("atlas"), new Values("novel"), new Values("poems"));
        StateFactory factory = (conf, metrics, index, tasks) -> TransactionalMap.build(new FileMap("lent.bin"));
        TridentTopology topology = new TridentTopology();
        topology.newStream("loans", spout).groupBy(new Fields("book"))
            .persistentAggregate(factory, new Count(), new Fields("lent")).parallelismHint(2);
        new LocalCluster().submitTopology("library", new Config(), topology.build());
    }
}
