// Mistakes that throw nothing, each in a branch of its own, beside correct branches that look similar.
// A comment at the end of a line names the component whose problem must point to that line.
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.topology.base.BaseWindowedBolt.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;
import org.apache.storm.windowing.*;

class Silent {
    static final long START_MS = 1_800_000_000_000L;

    static class Numbers extends BaseRichSpout {
        SpoutOutputCollector out;
        int n;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector out) { this.out = out; }
        public void nextTuple() {
            if (n++ >= 60) return;
            long ms = START_MS + n * 200;
            out.emit(new Values(n, ms, START_MS / 1000 + n, (START_MS + n) * 1000, START_MS + 1)); // seconds micros constant
        }
        public void declareOutputFields(OutputFieldsDeclarer d) { d.declare(new Fields("n", "ms", "secs", "us", "fixed")); }
    }

    static class Empty extends Numbers {
        public void nextTuple() {}
    }

    static class Endless extends Numbers {
        public void nextTuple() {
            while (true) { out.emit(new Values(n, 0, 0, 0, 0), n++); Utils.sleep(200); } // endless
        }
    }

    static class Order implements java.io.Serializable {
        int amount;
    }

    abstract static class Step extends BaseBasicBolt {
        public void declareOutputFields(OutputFieldsDeclarer d) { d.declare(new Fields("value")); }
    }

    static class ReusedValues extends Step {
        final Values values = new Values(0);
        public void execute(Tuple t, BasicOutputCollector out) { values.set(0, t.getValue(0)); out.emit(values); } // values
    }

    static class ReusedBean extends Step {
        final Order order = new Order();
        public void execute(Tuple t, BasicOutputCollector out) { order.amount++; out.emit(new Values(order)); } // bean
    }

    static class ClearedBatch extends Step {
        public void execute(Tuple t, BasicOutputCollector out) {
            List<Object> batch = new ArrayList<>(t.getValues());
            out.emit(new Values(batch)); // cleared
            batch.clear();
        }
    }

    static class NewOrders extends Step {
        public void execute(Tuple t, BasicOutputCollector out) { if (!TupleUtils.isTick(t)) out.emit(new Values(new Order())); }
    }

    static class BeanKeys extends Step {
        public void execute(Tuple t, BasicOutputCollector out) { out.emit(new Values(new Order())); } // keys
    }

    static class Enrich extends Step {
        public void execute(Tuple t, BasicOutputCollector out) { ((Order) t.getValue(0)).amount++; out.emit(t.getValues()); }
    }

    static class OtherStream extends BaseBasicBolt {
        public void execute(Tuple t, BasicOutputCollector out) { out.emit("words", new Values("red")); } // other
        public void declareOutputFields(OutputFieldsDeclarer d) { d.declare(new Fields("w")); d.declareStream("words", new Fields("w")); }
    }

    static class RareErrors extends BaseBasicBolt {
        public void execute(Tuple t, BasicOutputCollector out) {
            if (t.getInteger(0) < 0) out.emit("errors", new Values("negative"));
            else out.emit(new Values("fine"));
        }
        public void declareOutputFields(OutputFieldsDeclarer d) {
            d.declare(new Fields("w"));
            d.declareStream("errors", new Fields("why"));
        }
    }

    static class Mute extends Step {
        public void execute(Tuple t, BasicOutputCollector out) { new Values(t.getValue(0)); } // mute
    }

    static class Unticked extends Step {
        public void execute(Tuple t, BasicOutputCollector out) { if (TupleUtils.isTick(t)) out.emit(new Values(1)); } // unticked
    }

    static class Direct extends BaseBasicBolt {
        public void execute(Tuple t, BasicOutputCollector out) { out.emitDirect(0, new Values(1)); } // direct
        public void declareOutputFields(OutputFieldsDeclarer d) { d.declare(true, new Fields("value")); }
    }

    static class Towns extends Numbers {
        public void nextTuple() { if (n++ < 60) out.emit(new Values("town" + n % 5, n)); } // twice
        public void declareOutputFields(OutputFieldsDeclarer d) { d.declare(new Fields("town", "n")); }
    }

    static class Tally extends BaseBasicBolt {
        final Map<String, Integer> counts = new HashMap<>();
        public void execute(Tuple t, BasicOutputCollector out) {
            out.emit(new Values(t.getString(0), counts.merge(t.getString(0), 1, Integer::sum)));
        }
        public void declareOutputFields(OutputFieldsDeclarer d) { d.declare(new Fields("town", "count")); }
    }

    static class Priced extends Step {
        final Map<String, Integer> prices = new HashMap<>(Collections.singletonMap("town1", 2));
        final Map<Integer, Integer> sums = new HashMap<>();
        public void execute(Tuple t, BasicOutputCollector out) {
            sums.merge(t.getInteger(1), prices.getOrDefault(t.getString(0), 1), Integer::sum);
        }
    }

    static class Swapped extends Tally {
        public void execute(Tuple t, BasicOutputCollector out) { out.emit(new Values(t.getValue(1), t.getValue(0))); } // swapped
    }

    static class Zeroed extends Step {
        final Order order = new Order();
        public void execute(Tuple t, BasicOutputCollector out) {
            if (++order.amount < 60) return;
            out.emit(new Values(order)); // zeroed
            order.amount = 0;
        }
    }

    static class Identity extends Step {
        public void execute(Tuple t, BasicOutputCollector out) {
            String town = t.getString(0);
            if (town == "town1") out.emit(new Values(town)); // identity
        }
    }

    static class Mean extends Step {
        public void execute(Tuple t, BasicOutputCollector out) {
            double half = t.getInteger(1) / 2; // division
            out.emit(new Values(half));
        }
    }

    static class Shared extends Step {
        static int total;
        public void execute(Tuple t, BasicOutputCollector out) { total++; } // shared
    }

    static class NoId extends Step {
        public void execute(Tuple t, BasicOutputCollector out) { out.emit(new Values(1)); } // omitted
        public void declareOutputFields(OutputFieldsDeclarer d) { d.declare(new Fields("w")); d.declareStream("side", new Fields("w")); }
    }

    static class Sink extends Step {
        public void execute(Tuple t, BasicOutputCollector out) {
            if (TupleUtils.isTick(t)) return;
            out.emit(new Values(t.size()));
        }
    }

    static class Window extends BaseWindowedBolt {
        public void execute(TupleWindow window) {} // waiting count
    }

    static BaseWindowedBolt byTime(String field) {
        return new Window().withTumblingWindow(Duration.seconds(5)).withTimestampField(field);
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder b = new TopologyBuilder();
        b.setSpout("numbers", new Numbers());
        b.setSpout("empty", new Empty());
        if (args.length > 0) b.setSpout("endless", new Endless());
        b.setBolt("values", new ReusedValues()).shuffleGrouping("numbers");
        b.setBolt("bean", new ReusedBean()).shuffleGrouping("numbers");
        b.setBolt("cleared", new ClearedBatch()).shuffleGrouping("numbers");
        b.setBolt("keys", new BeanKeys()).shuffleGrouping("numbers");
        b.setBolt("good-keyed", new Sink(), 2).fieldsGrouping("keys", new Fields("value")).fieldsGrouping("numbers", new Fields("n"));
        b.setBolt("other", new OtherStream()).shuffleGrouping("numbers");
        b.setBolt("mute", new Mute()).shuffleGrouping("numbers");
        b.setBolt("unticked", new Unticked()).shuffleGrouping("numbers");
        b.setBolt("direct", new Direct()).shuffleGrouping("numbers");
        b.setBolt("seconds", byTime("secs")).shuffleGrouping("numbers");
        b.setBolt("micros", byTime("us")).shuffleGrouping("numbers");
        b.setBolt("constant", byTime("fixed")).shuffleGrouping("numbers");
        b.setBolt("waiting", byTime("ms")).shuffleGrouping("numbers").shuffleGrouping("empty");
        b.setBolt("count", new Window().withTumblingWindow(Count.of(100))).shuffleGrouping("numbers");
        b.setSpout("good-towns", new Towns());
        b.setSpout("twice", new Towns(), 2);
        b.setBolt("split", new Tally(), 2).shuffleGrouping("good-towns"); // split
        b.setBolt("misgrouped", new Tally(), 2).fieldsGrouping("good-towns", new Fields("n")); // misgrouped
        b.setBolt("all", new Tally(), 2).allGrouping("good-towns"); // all
        b.setBolt("good-count", new Tally(), 2).fieldsGrouping("twice", new Fields("town"));
        b.setBolt("good-priced", new Priced(), 2).fieldsGrouping("good-towns", new Fields("n"));
        b.setBolt("swapped", new Swapped()).shuffleGrouping("good-towns");
        b.setBolt("zeroed", new Zeroed()).shuffleGrouping("good-towns");
        b.setBolt("identity", new Identity()).shuffleGrouping("good-towns");
        b.setBolt("division", new Mean()).shuffleGrouping("good-towns");
        b.setBolt("shared", new Shared(), 2).shuffleGrouping("good-towns");
        b.setBolt("omitted", new NoId()).shuffleGrouping("good-towns");
        b.setBolt("good-side", new Sink()).shuffleGrouping("omitted", "side");
        b.setBolt("good-orders", new NewOrders()).shuffleGrouping("numbers");
        b.setBolt("good-enrich", new Enrich()).shuffleGrouping("good-orders");
        b.setBolt("good-errors", new RareErrors()).shuffleGrouping("numbers");
        b.setBolt("good-window", byTime("ms").withLateTupleStream("late")).shuffleGrouping("numbers");
        BoltDeclarer sink = b.setBolt("good-sink", new Sink()).directGrouping("direct").shuffleGrouping("good-errors", "errors");
        for (String id : "values bean cleared other mute unticked good-enrich all swapped zeroed identity omitted".split(" "))
            sink.shuffleGrouping(id);
        sink.shuffleGrouping("good-window", "late");
        if (args.length > 0) sink.shuffleGrouping("endless");
        StormSubmitter.submitTopology("silent", new Config(), b.createTopology());
    }
}
