// For storm-core 0.9.7. The package is below one of Storm's own, and must keep its name.
package storm.trident.lesson;

import backtype.storm.Config;
import backtype.storm.LocalCluster;
import backtype.storm.LocalDRPC;
import backtype.storm.StormSubmitter;
import backtype.storm.generated.StormTopology;
import backtype.storm.spout.SpoutOutputCollector;
import backtype.storm.task.TopologyContext;
import backtype.storm.topology.BasicOutputCollector;
import backtype.storm.topology.OutputFieldsDeclarer;
import backtype.storm.topology.TopologyBuilder;
import backtype.storm.topology.base.BaseBasicBolt;
import backtype.storm.topology.base.BaseRichSpout;
import backtype.storm.tuple.Fields;
import backtype.storm.tuple.Tuple;
import backtype.storm.tuple.Values;
import backtype.storm.utils.Utils;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.storm.guava.collect.Lists;
import org.apache.thrift7.TException;
import storm.trident.TridentState;
import storm.trident.TridentTopology;
import storm.trident.operation.builtin.Count;
import storm.trident.operation.builtin.MapGet;
import storm.trident.testing.FixedBatchSpout;
import storm.trident.testing.MemoryMapState;

class Words {
    static class Spout extends BaseRichSpout {
        private SpoutOutputCollector collector;
        private boolean isDone;

        public void open(Map conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
        }

        public void nextTuple() {
            if (!isDone) for (String word : Lists.newArrayList("a", "b", "a")) collector.emit(new Values(word), word);
            isDone = true;
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("word"));
        }
    }

    static class Counter extends BaseBasicBolt {
        private final TreeMap<String, Integer> counts = new TreeMap<>();

        public void execute(Tuple tuple, BasicOutputCollector collector) {
            counts.merge(tuple.getString(0), 1, Integer::sum);
            System.out.println("counts: " + counts);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new Spout());
        builder.setBolt("counter", new Counter()).shuffleGrouping("words");
        StormTopology topology = builder.createTopology();
        if (args.length > 0) StormSubmitter.submitTopology(args[0], new Config(), topology);
        else new LocalCluster().submitTopology("some words", new Config(), topology);
    }
}

class Names {
    public static void main(String[] args) throws Exception {
        Function<Object, Integer> toInt = Utils::getInt;
        System.out.println(Class.forName("backtype.storm.tuple.Fields").getName() + " " + TException.class.getName());
        System.out.println(Class.forName("storm.trident.lesson.Words").getName() + " com.example.storm.trident.Own");
        System.out.println("storm.trident.batch.size " + toInt.apply(7L));
    }
}

class Query {
    public static void main(String[] args) {
        LocalDRPC drpc = new LocalDRPC();
        TridentTopology topology = new TridentTopology();
        TridentState counts = topology
            .newStream("words", new FixedBatchSpout(new Fields("word"), 3, new Values("a"), new Values("b"), new Values("a")))
            .groupBy(new Fields("word"))
            .persistentAggregate(new MemoryMapState.Factory(), new Count(), new Fields("count"));
        topology.newDRPCStream("count", drpc).stateQuery(counts, new Fields("args"), new MapGet(), new Fields("count"));
        new LocalCluster().submitTopology("query", new Config(), topology.build());
        String answer;
        do answer = drpc.execute("count", "a"); while (answer.contains("null"));
        System.out.println("answer: " + answer);
        System.exit(0);
    }
}
