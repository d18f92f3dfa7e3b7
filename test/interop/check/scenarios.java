// Programs for the tests of single runs.
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.bolt.JoinBolt;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.state.KeyValueState;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.topology.base.BaseWindowedBolt.*;
import org.apache.storm.tuple.*;
import org.apache.storm.windowing.TupleWindow;
import org.slf4j.LoggerFactory;

/** Emits the numbers 1 to 7 in one call, one for each second. */
class Numbers extends BaseRichSpout {
    private final Deque<Integer> waiting = new ArrayDeque<>(Arrays.asList(1, 2, 3, 4, 5, 6, 7));
    private SpoutOutputCollector collector;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    public void nextTuple() {
        for (Integer n = waiting.poll(); n != null; n = waiting.poll()) collector.emit(new Values((long) n, 1000L * n, UUID.randomUUID()), n);
    }

    public void ack(Object id) {
        System.out.println("ack " + id);
    }

    public void fail(Object id) {
        waiting.add((Integer) id);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("n", "time", "random"));
    }
}

class Logs extends BaseBasicBolt {
    public void prepare(Map<String, Object> conf, TopologyContext context) {
        System.out.println("ready");
    }

    public void execute(Tuple tuple, BasicOutputCollector collector) {
        LoggerFactory.getLogger("results").debug("not this");
        LoggerFactory.getLogger("results").info("got {}", tuple.getValue(0));
    }

    public void cleanup() {
        org.apache.log4j.Logger.getLogger(Logs.class).warn("done");
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("numbers", new Numbers());
        builder.setBolt("logs", new Logs()).shuffleGrouping("numbers");
        StormSubmitter.submitTopology("logs", new Config(), builder.createTopology());
    }
}

/** Emits the first values of a window's tuples as one text. */
class Concat extends BaseWindowedBolt {
    private OutputCollector collector;

    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    public void execute(TupleWindow window) {
        collector.emit(new Values(concat(window)));
    }

    static String concat(TupleWindow window) {
        StringBuilder text = new StringBuilder();
        for (Tuple tuple : window.get()) text.append(tuple.getValue(0));
        return text.toString();
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("text"));
    }

    public static void main(String[] args) throws Exception {
        Map<String, BaseWindowedBolt> bolts = new HashMap<>();
        bolts.put("count", new Concat().withTumblingWindow(Count.of(3)));
        bolts.put("sliding-count", new Concat().withWindow(Count.of(4), Count.of(2)));
        bolts.put("arrival", new Concat().withTumblingWindow(Duration.minutes(5)));
        bolts.put("sliding-arrival", new Concat().withWindow(Duration.of(2), Duration.of(1)));
        bolts.put("event", new Concat().withTumblingWindow(Duration.seconds(3)).withTimestampField("time").withLateTupleStream("late"));
        bolts.put("sliding-event", new Concat().withWindow(Duration.seconds(4), Duration.seconds(2)).withTimestampField("time"));
        bolts.put("event-count", new Concat().withTumblingWindow(Count.of(3)).withTimestampField("time"));
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("numbers", new Numbers());
        bolts.forEach((id, bolt) -> builder.setBolt(id, bolt).shuffleGrouping("numbers"));
        builder.setBolt("after-count", new Concat().withTumblingWindow(Count.of(5))).shuffleGrouping("count");
        builder.setBolt("late", new Logs()).shuffleGrouping("event", "late");
        builder.setBolt("join", new JoinBolt("count", "text").join("event", "text", "count").select("text").withTumblingWindow(Duration.seconds(20)))
            .fieldsGrouping("count", new Fields("text")).fieldsGrouping("event", new Fields("text"));
        Config conf = new Config();
        conf.setMessageTimeoutSecs(900);
        StormSubmitter.submitTopology("windows", conf, builder.createTopology());
    }
}

class StatefulConcat extends BaseStatefulWindowedBolt<KeyValueState<String, Long>> {
    public void initState(KeyValueState<String, Long> state) {}

    public void execute(TupleWindow window) {
        System.out.println(Concat.concat(window));
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("numbers", new Numbers());
        builder.setBolt("stateful", new StatefulConcat().withTumblingWindow(Count.of(3)).withMessageIdField("n")).shuffleGrouping("numbers");
        builder.setBolt("persistent", new StatefulConcat().withTumblingWindow(Duration.seconds(10)).withPersistence()).shuffleGrouping("numbers");
        Config conf = new Config();
        conf.setMessageTimeoutSecs(900);
        StormSubmitter.submitTopology("stateful-windows", conf, builder.createTopology());
    }
}

/** Counts its tuples in a static field, and emits the count in classes of its own. The number 3 makes it start a thread. */
class Remembers extends BaseBasicBolt {
    static int seen;

    static class Registered {
        int count = seen;
    }

    static class Unregistered implements java.io.Serializable {
        int count = seen;
    }

    public void execute(Tuple tuple, BasicOutputCollector collector) {
        seen++;
        if (tuple.getLong(0) == 3) new Timer();
        System.out.println(java.lang.management.ManagementFactory.getRuntimeMXBean().getName());
        collector.emit(new Values(new Registered(), new Unregistered()));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("registered", "unregistered"));
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("numbers", new Numbers());
        builder.setBolt("remembers", new Remembers()).shuffleGrouping("numbers");
        builder.setBolt("logs", new Logs()).shuffleGrouping("remembers");
        Config conf = new Config();
        conf.registerSerialization(Registered.class);
        StormSubmitter.submitTopology("remembers", conf, builder.createTopology());
    }
}

class Tally extends ShellBolt implements IRichBolt {
    Tally() {
        super("python3", "tally.py");
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}

    public Map<String, Object> getComponentConfiguration() {
        return null;
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("numbers", new Numbers());
        builder.setBolt("digits", new Concat().withTumblingWindow(Count.of(1))).shuffleGrouping("numbers");
        builder.setBolt("tally", new Tally()).shuffleGrouping("digits");
        StormSubmitter.submitTopology("tally", new Config(), builder.createTopology());
    }
}
