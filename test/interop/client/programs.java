import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.LocalDRPC;
import org.apache.storm.StormSubmitter;
import org.apache.storm.drpc.DRPCSpout;
import org.apache.storm.drpc.ReturnResults;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;
import org.apache.storm.utils.DRPCClient;
import org.apache.storm.utils.Utils;
import org.slf4j.LoggerFactory;

/** Programs as students write them. The argument says what this one does. */
class Student {
    public static void main(String[] args) throws Exception {
        switch (args[0]) {
            case "submit": StormSubmitter.submitTopology("letters", new Config(), build("letters", false)); break;
            case "old-conf":
                StormSubmitter.submitTopology("old-conf", Map.of("nimbus.host", "localhost"), build("letters", false));
                break;
            case "unreadable": StormSubmitter.submitTopology("unreadable", new Config(), build("letters", true)); break;
            case "own-cluster": new LocalCluster().submitTopology("letters", new Config(), build("letters", false)); break;
            case "misspelt": new LocalCluster().submitTopology("letters", new Config(), build("leters", false)); break;
            case "sleeper":
                new LocalCluster().submitTopology("sleeper", new Config(), build("letters", false));
                Thread.sleep(Long.MAX_VALUE);
                break;
            case "drpc": callOwnFunction(); break;
            case "client":
                System.out.println("answer " + DRPCClient.getConfiguredClient(Utils.readStormConfig()).execute("echo", "milk"));
                break;
            case "resource":
                Path file = Path.of(Student.class.getResource("/tree.txt").getFile());
                Path root = Path.of(Student.class.getResource("/").getPath());
                System.out.println(Files.readString(file) + " " + Files.readString(root.resolve("tree.txt")));
                break;
            case "endless":
                StormSubmitter.submitTopology("letters", new Config(), build("letters", false));
                System.out.println("pid " + ProcessHandle.current().pid());
                Thread.sleep(Long.MAX_VALUE);
                break;
            case "interrupted":
                // Storm's worker logs the first line when its end falls into a heartbeat.
                Exception interrupted = new RuntimeException(new InterruptedException());
                LoggerFactory.getLogger("org.apache.storm.daemon.worker.Worker").error("no heartbeat", interrupted);
                LoggerFactory.getLogger("org.apache.storm.daemon.worker.Worker").error("no disk", new RuntimeException("full"));
                LoggerFactory.getLogger("org.apache.storm.executor.error.ReportError").error("my report", interrupted);
                // The same trace would be shown only once.
                LoggerFactory.getLogger(Student.class).error("my line", new RuntimeException(new InterruptedException()));
                System.exit(0);
                break;
            case "thread":
                // Such a thread keeps Java alive, like those of a LocalCluster.
                new Thread(() -> org.apache.storm.utils.Utils.sleep(Long.MAX_VALUE)).start();
                throw new IllegalStateException("my mistake");
            default: throw new IllegalArgumentException(args[0]);
        }
    }

    static void callOwnFunction() throws Exception {
        try (LocalDRPC drpc = new LocalDRPC(); LocalCluster cluster = new LocalCluster()) {
            TopologyBuilder builder = new TopologyBuilder();
            builder.setSpout("calls", new DRPCSpout("echo", drpc));
            builder.setBolt("answers", new ReturnResults()).shuffleGrouping("calls");
            cluster.submitTopology("echo", new Config(), builder.createTopology());
            System.out.println("answer " + drpc.execute("echo", "tea"));
            cluster.killTopology("echo");
        }
    }

    static StormTopology build(String source, boolean isUnreadable) {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("letters", new Letters());
        builder.setBolt("count", new LetterCount(isUnreadable)).shuffleGrouping(source);
        return builder.createTopology();
    }
}

class Letters extends BaseRichSpout {
    private SpoutOutputCollector collector;
    private int next;

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    @Override
    public void nextTuple() {
        if (next < 4) collector.emit(new Values("abba".substring(next, ++next)));
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("letter"));
    }
}

/** Prints its counts only in cleanup. */
class LetterCount extends BaseBasicBolt {
    private final TreeMap<String, Integer> counts = new TreeMap<>();
    private final boolean isUnreadable;

    LetterCount(boolean isUnreadable) {
        this.isUnreadable = isUnreadable;
    }

    @Override
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        counts.merge(tuple.getString(0), 1, Integer::sum);
        if (counts.getOrDefault("a", 0) == 2) System.out.println("all letters came");
    }

    @Override
    public void cleanup() {
        System.out.println("counted " + counts);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}

    /** A worker calls this before any component starts. */
    private Object readResolve() {
        if (isUnreadable) throw new IllegalStateException("no dictionary");
        return this;
    }
}
