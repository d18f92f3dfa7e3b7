// For storm-core 0.10.2 and 1.1.1; the test writes the package. Each line that it prints shows a thing that Storm 2 has changed.
import java.util.*;
import STORM.Config;
import STORM.LocalCluster;
import STORM.spout.SpoutOutputCollector;
import STORM.task.TopologyContext;
import STORM.topology.*;
import STORM.topology.base.*;
import STORM.tuple.*;
import TRIDENT.operation.CombinerAggregator;
import TRIDENT.operation.builtin.*;
import TRIDENT.state.*;

class Behaviour {
    /** Storm 1.1.1 avoids a worker that has only just started, so the spout goes on until each task has had a tuple. */
    static final int TUPLES_MAX = 5000;
    static final int TASKS = 4;
    static final java.util.concurrent.CountDownLatch DONE = new java.util.concurrent.CountDownLatch(1);
    static final Set<Integer> USED_TASKS = Collections.synchronizedSet(new HashSet<Integer>());
    static final Set<String> SEEN = Collections.synchronizedSet(new TreeSet<String>());

    static class Order implements java.io.Serializable {
        final Date date = new Date(7);
    }

    static class Orders extends BaseRichSpout {
        private SpoutOutputCollector collector;
        private int emitted;

        public void open(Map conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
            SEEN.add("conf " + (Long) conf.get("limit") + " " + (Double) conf.get("share"));
        }

        public void nextTuple() {
            if (DONE.getCount() > 0) collector.emit(new Values(new Order()), emitted++);
        }

        public void ack(Object id) {
            if (USED_TASKS.size() == TASKS || emitted >= TUPLES_MAX) DONE.countDown();
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("order"));
        }
    }

    static class Last extends BaseBasicBolt {
        private int index;

        public void prepare(Map conf, TopologyContext context) {
            index = context.getThisTaskIndex();
        }

        public void execute(Tuple tuple, BasicOutputCollector collector) {
            SEEN.add("task " + index + " got an order of " + ((Order) tuple.getValue(0)).date.getTime());
            tuple.getValues().add("more");
            SEEN.add("last value " + tuple.getValues().get(tuple.getValues().size() - 1));
            SEEN.add("undeclared " + collector.emit(new Values(1)) + " " + collector.emit("other", new Values(1)));
            USED_TASKS.add(index);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    /** Combines two values as a Trident state does after a restart, with the first one read from JSON. */
    static Object combineStored(CombinerAggregator aggregator, Object stored, Object added) {
        Serializer json = new JSONNonTransactionalSerializer();
        return aggregator.combine(json.deserialize(json.serialize(stored)), added);
    }

    public static void main(String[] args) throws Exception {
        SEEN.add("aggregates " + new Sum().combine(1.5f, 2.25f) + " " + combineStored(new Sum(), 0.1 + 0.2, 0.1) + " " + combineStored(new Count(), 5L, 1L));
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("orders", new Orders());
        builder.setBolt("last", new Last(), TASKS).shuffleGrouping("orders");
        Config conf = new Config();
        conf.setNumWorkers(2);
        conf.setMaxSpoutPending(1);
        conf.setMessageTimeoutSecs(5);
        conf.put("limit", 2);
        conf.put("share", 1.0 / 7);
        new LocalCluster().submitTopology("behaviour", conf, builder.createTopology());
        DONE.await();
        for (String line : SEEN) System.out.println("seen " + line);
        Runtime.getRuntime().halt(0);
    }
}
