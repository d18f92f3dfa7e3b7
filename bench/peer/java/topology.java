/*
 * The measured topologies for Apache Storm, wired as in ../topology.ts.
 * The argument is a TopologyOptions (../options.ts) as JSON; with "local" behind it the topology runs in this process.
 */
import java.util.Map;
import net.minidev.json.JSONValue;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.StormSubmitter;
import org.apache.storm.drpc.LinearDRPCTopologyBuilder;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.topology.BoltDeclarer;
import org.apache.storm.topology.IRichBolt;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.tuple.Fields;

class PeerTopology {
    private static final int MAX_PENDING = 1000;
    private static final int BATCHES_PENDING = 3;
    private static final int WIDE_TASKS = 16;
    private static final int DEEP_BOLTS = 10;
    private static final int STREAM_BOLTS = 10;

    @SuppressWarnings("unchecked")
    public static void main(String[] args) throws Exception {
        Map<String, Object> options = (Map<String, Object>) JSONValue.parse(args[0]);
        Config conf = new Config();
        conf.setNumWorkers(((Number) options.get("workers")).intValue());
        if ((Boolean) options.get("acked")) conf.setMaxSpoutPending(MAX_PENDING);
        else conf.setNumAckers(0);
        // Of batches, which follow each other at once.
        if (options.get("shape").equals("trident")) {
            conf.setMaxSpoutPending(BATCHES_PENDING);
            conf.put(Config.TOPOLOGY_TRIDENT_BATCH_EMIT_INTERVAL_MILLIS, 1);
        }
        conf.putAll((Map<String, Object>) options.get("conf"));
        StormTopology topology = topologyOf(options);
        String name = (String) options.get("name");
        if (args.length > 1 && args[1].equals("local")) new LocalCluster().submitTopology(name, conf, topology);
        else StormSubmitter.submitTopology(name, conf, topology);
    }

    private static StormTopology topologyOf(Map<String, Object> options) {
        if (options.get("shape").equals("trident")) return BatchedWordCount.topology(options);
        return options.get("shape").equals("exclamation") ? exclamation() : streaming(options);
    }

    private static StormTopology exclamation() {
        LinearDRPCTopologyBuilder builder = new LinearDRPCTopologyBuilder("exclamation");
        builder.addBolt(new ExclaimBolt(), 3);
        return builder.createRemoteTopology();
    }

    private static StormTopology streaming(Map<String, Object> options) {
        TopologyBuilder builder = new TopologyBuilder();
        wire(builder, options);
        return builder.createTopology();
    }

    private static void wire(TopologyBuilder builder, Map<String, Object> options) {
        String shape = (String) options.get("shape");
        String folder = (String) options.get("folder");
        builder.setSpout("spout", shape.equals("streams") ? new StreamsSpout(options) : new RowSpout(options));
        switch (shape) {
            case "wide":
                builder.setBolt("sink", new SinkBolt(folder), WIDE_TASKS).allGrouping("spout");
                break;
            case "clicks":
                Clicks.wire(builder, folder);
                break;
            case "sensors":
                Sensors.wire(builder, folder);
                break;
            case "deep":
                for (int bolt = 1; bolt < DEEP_BOLTS; bolt++) {
                    builder.setBolt("pass-" + bolt, new PassBolt()).shuffleGrouping(bolt == 1 ? "spout" : "pass-" + (bolt - 1));
                }
                builder.setBolt("sink", new SinkBolt(folder)).shuffleGrouping("pass-" + (DEEP_BOLTS - 1));
                break;
            case "fat":
                builder.setBolt("pass", new PassBolt(), 4).shuffleGrouping("spout");
                builder.setBolt("sink", new SinkBolt(folder), 2).allGrouping("pass");
                break;
            case "compute":
                builder.setBolt("compute", new ComputeBolt(), (Number) options.get("executors")).shuffleGrouping("spout");
                builder.setBolt("sink", new SinkBolt(folder)).shuffleGrouping("compute");
                break;
            case "streams":
                for (int bolt = 0; bolt < STREAM_BOLTS; bolt++) {
                    BoltDeclarer declarer = builder.setBolt("sink-" + bolt, new SinkBolt(folder));
                    for (int i = bolt; i < StreamsSpout.STREAMS.length; i += STREAM_BOLTS) {
                        declarer.shuffleGrouping("spout", StreamsSpout.STREAMS[i]);
                    }
                }
                break;
            default:
                builder.setBolt("split", splitBolt(shape, folder), 4).shuffleGrouping("spout");
                builder.setBolt("count", shape.equals("async") ? new AsyncCountBolt(folder) : new CountBolt(folder), 2)
                        .fieldsGrouping("split", new Fields("word"));
        }
    }

    private static IRichBolt splitBolt(String shape, String folder) {
        if (shape.equals("python")) return new ProcessSplitBolt("python3", folder + "/../resources/split.py");
        if (shape.equals("lab-python")) return new ProcessSplitBolt("python3", folder + "/../resources/lab/split.py");
        if (shape.equals("node")) return new ProcessSplitBolt("node", folder + "/../resources/split.js");
        if (shape.equals("async")) return new AsyncSplitBolt();
        return shape.equals("mixed") ? new MixedSplitBolt() : new SplitBolt();
    }
}
