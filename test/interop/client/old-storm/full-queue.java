import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;

/** A spout emits without end in one call. After its first ack the bolt stops, and then the topology is killed. */
class FullQueue {
    static volatile long emitted, executed, leadMax, firstAck;
    static volatile Thread spoutThread;

    static class Endless extends BaseRichSpout {
        SpoutOutputCollector out;
        public void open(Map conf, TopologyContext context, SpoutOutputCollector out) { this.out = out; }
        public void nextTuple() {
            spoutThread = Thread.currentThread();
            while (true) {
                out.emit(new Values(emitted), emitted++);
                leadMax = Math.max(leadMax, emitted - executed);
            }
        }
        public void ack(Object id) { if (firstAck == 0) firstAck = emitted; }
        public void declareOutputFields(OutputFieldsDeclarer fields) { fields.declare(new Fields("number")); }
    }

    static class Stopping extends BaseBasicBolt {
        public void execute(Tuple tuple, BasicOutputCollector out) {
            while (firstAck > 0) Utils.sleep(100);
            executed++;
        }
        public void declareOutputFields(OutputFieldsDeclarer fields) {}
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("endless", new Endless());
        builder.setBolt("stopping", new Stopping()).shuffleGrouping("endless");
        LocalCluster cluster = new LocalCluster();
        cluster.submitTopology("full", new Config(), builder.createTopology());
        while (firstAck == 0 || spoutThread.getState() != Thread.State.TIMED_WAITING) Utils.sleep(10);
        cluster.shutdown();
        spoutThread.join(60_000);
        if (spoutThread.isAlive()) throw new IllegalStateException("the spout outlives its topology");
        System.out.println("ahead by " + leadMax + ", first ack after " + firstAck);
    }
}
