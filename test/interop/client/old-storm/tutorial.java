// The four programs of a tutorial for storm-core 1.1.1: a word count and a DRPC function, each in local mode and on a cluster.
import java.io.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.drpc.LinearDRPCTopologyBuilder;
import org.apache.storm.generated.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;

class ReadFileSpout extends BaseRichSpout {
    private SpoutOutputCollector collector;
    private BufferedReader reader;

    public void open(Map conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        try {
            reader = new BufferedReader(new FileReader(Utils.getString(conf.get("file"))));
        } catch (IOException thrown) {
            throw new UncheckedIOException(thrown);
        }
    }

    public void nextTuple() {
        try {
            String line = reader.readLine();
            if (line != null) collector.emit(new Values(line));
        } catch (IOException thrown) {
            throw new UncheckedIOException(thrown);
        }
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("line"));
    }
}

class SplitBolt extends BaseRichBolt {
    private OutputCollector collector;

    public void prepare(Map conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    public void execute(Tuple tuple) {
        for (String word : tuple.getString(0).split(" ")) collector.emit(new Values(word, "1"));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("word", "num"));
    }
}

class WordCountBolt extends BaseRichBolt {
    private final TreeMap<String, Integer> counts = new TreeMap<>();

    public void prepare(Map conf, TopologyContext context, OutputCollector collector) {}

    public void execute(Tuple tuple) {
        counts.merge(tuple.getString(0), Integer.parseInt(tuple.getString(1)), Integer::sum);
        System.out.println(counts + " from " + tuple.getSourceGlobalStreamid().get_componentId());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class WordCount {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("readfilesspout", new ReadFileSpout(), 2);
        builder.setBolt("splitbolt", new SplitBolt(), 4).shuffleGrouping("readfilesspout");
        builder.setBolt("wordcountbolt", new WordCountBolt()).shuffleGrouping("splitbolt");
        Config conf = new Config();
        conf.put("file", args[0]);
        if (args.length > 1) StormSubmitter.submitTopology(args[1], conf, builder.createTopology());
        else new LocalCluster().submitTopology("wordcount", conf, builder.createTopology());
    }
}

class Exclamation extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        collector.emit(new Values(tuple.getValue(0), tuple.getString(1) + "!"));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("id", "result"));
    }

    public static void main(String[] args) throws Exception {
        LinearDRPCTopologyBuilder builder = new LinearDRPCTopologyBuilder("exclamation");
        builder.addBolt(new Exclamation(), 3);
        if (args.length > 0) {
            StormSubmitter.submitTopology(args[0], new Config(), builder.createRemoteTopology());
            System.out.println("result: " + DRPCCaller.call());
            return;
        }
        LocalDRPC drpc = new LocalDRPC();
        LocalCluster cluster = new LocalCluster();
        cluster.submitTopology("drpc-demo", new Config(), builder.createLocalTopology(drpc));
        System.out.println("result: " + drpc.execute("exclamation", "hello"));
        cluster.shutdown();
        drpc.shutdown();
    }
}

class DRPCCaller {
    static String call() throws Exception {
        Map conf = Utils.readStormConfig();
        String host = Utils.getStrings(conf.get(Config.DRPC_SERVERS)).get(0);
        return new DRPCClient(conf, host, Utils.getInt(conf.get(Config.DRPC_PORT))).getClient().execute("exclamation", "hello");
    }
}

/** Further calls of Storm 1, in each form that a compiler gives them. */
class OldCalls {
    public static void main(String[] args) throws Exception {
        java.util.function.Function<Object, Integer> getInt = Utils::getInt;
        int sum = 0;
        for (long i = 0; i < 4; i++) {
            switch ((int) i) { case 0: case 1: case 2: sum += 1000; break; default: sum += getInt.apply(i); }
            switch ((int) i) { case 1: case 5000: sum += Utils.getInt(null, 20); }
        }
        System.out.println("values: " + Arrays.asList(sum, Utils.getBoolean(null, true), Utils.getString(null, "none"),
            Utils.getDouble(2), Utils.getDouble(null, 0.5), Utils.newInstance("java.util.ArrayList"), Utils.newInstance(HashMap.class),
            TupleUtils.listHashCode(new Values("a", new int[] {1}))));
        if (args.length > 0) return;
        Nimbus.Client nimbus = NimbusClient.getConfiguredClient(Utils.readStormConfig()).getClient();
        ClusterSummary summary = nimbus.getClusterInfo();
        System.out.println("nimbus: " + (summary.get_supervisors_size() > 0) + " " + (summary.get_nimbus_uptime_secs() >= 0));
        try {
            nimbus.killTopology("absent");
        } catch (NotAliveException thrown) {
            System.out.println("not alive: " + Utils.getTopologyId("absent", nimbus));
        }
    }
}
