import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.tuple.Tuple;

/** Makes a LocalCluster with all ports that one can have: ZooKeeper's, nimbus's, and Netty's in two workers. Argument: nimbus's port. */
class OwnCluster extends BaseBasicBolt {
    private boolean hasPrinted;

    public static void main(String[] args) throws Exception {
        Map<String, Object> daemons = Map.of("storm.local.mode.zmq", true, "nimbus.thrift.port", Integer.parseInt(args[0]));
        LocalCluster cluster = new LocalCluster.Builder().withNimbusDaemon().withDaemonConf(daemons).build();
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new TestWordSpout());
        builder.setBolt("print", new OwnCluster()).shuffleGrouping("words");
        Config conf = new Config();
        conf.setNumWorkers(2);
        conf.setNumAckers(0);
        cluster.submitTopology("words", conf, builder.createTopology());
        Thread.sleep(Long.MAX_VALUE);
    }

    @Override
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        if (!hasPrinted) System.out.println("a word came in process " + ProcessHandle.current().pid());
        hasPrinted = true;
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}
