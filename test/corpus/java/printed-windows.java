// check: fails key-split in wrong, state-in-memory in running
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.windowing.TupleWindow;

/** Three bolts print sums to the standard error. One has the wrong key, and one adds up all windows in memory. */
class PrintedWindows {
    static class Meals extends BaseRichSpout {
        final Deque<Integer> waiting = new ArrayDeque<>();
        SpoutOutputCollector collector;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
            for (int id = 0; id < 30; id++) waiting.add(id);
        }

        public void nextTuple() {
            Integer id = waiting.poll();
            if (id != null) collector.emit(new Values("c" + id % 3, "s" + id % 4, 100 + id), id);
        }

        public void fail(Object id) {
            waiting.add((Integer) id);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("canteen", "student", "fen"));
        }
    }

    static class Sums extends BaseWindowedBolt {
        final Map<String, Integer> sums = new TreeMap<>();
        boolean isRunning;

        public void execute(TupleWindow window) {
            if (!isRunning) sums.clear();
            for (Tuple meal : window.get()) sums.merge(meal.getString(0), meal.getInteger(2), Integer::sum);
            System.err.printf("=== %tR ===%n", window.getEndTimestamp());
            System.err.println(sums);
        }
    }

    public static void main(String[] args) throws Exception {
        BaseWindowedBolt sums = new Sums().withTumblingWindow(BaseWindowedBolt.Duration.seconds(10));
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("meals", new Meals());
        builder.setBolt("right", sums, 2).fieldsGrouping("meals", new Fields("canteen"));
        builder.setBolt("wrong", sums, 2).fieldsGrouping("meals", new Fields("student"));
        Sums running = new Sums();
        running.isRunning = true;
        builder.setBolt("running", running.withTumblingWindow(BaseWindowedBolt.Duration.seconds(10))).shuffleGrouping("meals");
        StormSubmitter.submitTopology("meals", new Config(), builder.createTopology());
    }
}
