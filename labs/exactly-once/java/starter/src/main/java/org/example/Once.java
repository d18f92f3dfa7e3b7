package org.example;

import java.util.HashMap;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.StormSubmitter;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.trident.Stream;
import org.apache.storm.trident.TridentTopology;
import org.apache.storm.trident.operation.BaseFunction;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.operation.TridentOperationContext;
import org.apache.storm.trident.spout.IBatchSpout;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Values;

/**
 * Exactly once: lines come in batches with a number, and a state knows which batch it has.
 * 恰好一次：一批一批，每批有编号。
 */
public class Once {

    public static void main(String[] args) throws Exception {
        int run = args.length > 0 ? Integer.parseInt(args[0]) : 1;
        String file = Checkpoint.getFile("once", run);
        TridentTopology topology = new TridentTopology();
        Stream lines = topology.newStream("lines-" + System.currentTimeMillis(), new BatchSpout(file));
        WordCount.countWords(lines, WordCount.createState(file)).each(new Fields("word", "count"), new Tell(file, run), new Fields());

        Config conf = new Config();
        conf.put(Config.TOPOLOGY_TRIDENT_BATCH_EMIT_INTERVAL_MILLIS, Text.PAUSE_MS);
        // storm-lab and `storm jar` set storm.jar. An IDE does not, so there the topology runs in this process.
        // storm-lab 和 `storm jar` 会设置 storm.jar。IDE 不会，这时 topology 就在本进程里运行。
        if (System.getProperty("storm.jar") == null) {
            // This is for breakpoints; see `storm-lab docs ide`. 用于断点调试。
            conf.put(Config.TOPOLOGY_WORKER_TIMEOUT_SECS, 600);
            new LocalCluster().submitTopology("once", conf, topology.build());
        } else {
            StormSubmitter.submitTopology("once", conf, topology.build());
        }
    }

    /** A batch is a hundred lines, the same in every replay. 每批一百行，重发时内容相同。 */
    static class BatchSpout implements IBatchSpout {
        private final String file;

        BatchSpout(String file) {
            this.file = file;
        }

        @Override
        public void emitBatch(long batchId, TridentCollector collector) {
            // On another node the checkpoint is new, and the text begins again. 换了节点，checkpoint 是新的，文本从头开始。
            Checkpoint checkpoint = Checkpoint.open(file);
            if (checkpoint.read("first batch") == 0) {
                checkpoint.write("first batch", batchId);
            }
            long last = (batchId - checkpoint.read("first batch") + 1) * Text.LINES_AT_ONCE;
            if (last > Text.LINES) {
                return;
            }
            for (long line = last - Text.LINES_AT_ONCE + 1; line <= last; line++) {
                collector.emit(new Values(Text.lineAt(line)));
            }
        }

        @Override
        public void ack(long batchId) {
            if (batchId * Text.LINES_AT_ONCE <= Text.LINES) {
                System.out.println("lines sent: " + batchId * Text.LINES_AT_ONCE);
            }
        }

        @Override
        public Fields getOutputFields() {
            return new Fields("line");
        }

        @Override
        public void open(Map<String, Object> conf, TopologyContext context) {}

        @Override
        public void close() {}

        @Override
        public Map<String, Object> getComponentConfiguration() {
            return null;
        }
    }

    /** The state has changed. 状态已经改变。 */
    static class Tell extends BaseFunction {
        private final Map<String, Long> counts = new HashMap<>();
        private final String file;
        private final int run;

        Tell(String file, int run) {
            this.file = file;
            this.run = run;
        }

        @Override
        public void prepare(Map<String, Object> conf, TridentOperationContext context) {
            System.out.println("earlier deaths: " + Checkpoint.open(file).read("deaths"));
        }

        @Override
        public void execute(TridentTuple tuple, TridentCollector collector) {
            counts.put(tuple.getString(0), tuple.getLong(1));
            long counted = counts.values().stream().mapToLong(Long::longValue).sum();
            System.out.println("words counted: " + counted);
            BadLuck.strike(Checkpoint.open(file), run, counted / Text.WORDS_PER_LINE);
        }
    }
}
