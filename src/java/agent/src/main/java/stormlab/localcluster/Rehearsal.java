package stormlab.localcluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.daemon.worker.Worker;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.generated.SubmitOptions;
import org.apache.storm.serialization.SerializationFactory;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.utils.Utils;
import org.apache.storm.validation.ConfigValidation;
import stormlab.launcher.Launcher;
import stormlab.standins.NimbusStandIn;
import stormlab.standins.SupervisorStandIn;

/**
 * Warms up Storm's classes by starting and stopping one worker while the user of {@code dev} edits. The monitor does
 * not see this worker.
 */
final class Rehearsal {
    private static final String NAME = "storm-lab-rehearsal";
    private static final int PORT = 1023;
    private static final long TIMEOUT_SECS = 10;
    private static final CountDownLatch FIRST_TUPLE = new CountDownLatch(1);

    private Rehearsal() {}

    /** Loads the classes of a submission and of a local run, for the class archive that Java writes at its exit. */
    public static void main(String[] args) {
        try {
            System.setProperty("storm.home", System.getProperty("java.io.tmpdir"));
            new DiscardingNimbus().install();
            StormSubmitter.submitTopology(NAME, new Config(), buildTopology());
            run();
            System.exit(0);
        } catch (Throwable thrown) {
            Launcher.haltWith(thrown);
        }
    }

    static Void run() throws Exception {
        StormTopology topology = Utils.addVersions(buildTopology());
        Map<String, Object> own = new HashMap<>();
        own.put(Config.TOPOLOGY_NAME, NAME);
        StormSubmitter.prepareZookeeperAuthentication(own);
        ConfigValidation.validateTopoConf(own);
        Map<String, Object> conf = LocalNimbus.completeConf(NAME, own, topology);
        StormTopology normalized = LocalNimbus.callNimbus("normalizeTopology", conf, topology);
        SupervisorStandIn supervisor = new SupervisorStandIn(conf, normalized);
        for (List<Integer> tasks : LocalNimbus.listExecutors(conf, normalized)) {
            supervisor.assign(tasks.get(0), tasks.get(0), PORT);
        }
        Worker worker = supervisor.startWorker(new LocalTransport(), PORT, NAME);
        FIRST_TUPLE.await(TIMEOUT_SECS, TimeUnit.SECONDS);
        worker.shutdown();
        // Clear the static cache of serializers, because the program's jars may add more.
        SerializationFactory.loader.reload();
        return null;
    }

    private static StormTopology buildTopology() {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new TestWordSpout());
        builder.setBolt("sink", new Sink()).shuffleGrouping("words");
        return builder.createTopology();
    }

    private static final class DiscardingNimbus extends NimbusStandIn {
        @Override
        public void submit(String name, Map<String, Object> conf, StormTopology topology, SubmitOptions options) {}
    }

    private static final class Sink extends BaseBasicBolt {
        private static final long serialVersionUID = 1;

        @Override
        public void execute(Tuple tuple, BasicOutputCollector collector) {
            FIRST_TUPLE.countDown();
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }
}
