import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

/** Kills its topology while a bolt with a backlog is in a long call, which swallows the interrupt. */
class BusyCleanup extends BaseRichSpout {
    private static final CountDownLatch BUSY = new CountDownLatch(1);
    private SpoutOutputCollector collector;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    public void nextTuple() {
        collector.emit(new Values(1));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("n"));
    }

    static class Total extends BaseBasicBolt {
        private volatile int begun;
        private volatile int finished;

        public void execute(Tuple tuple, BasicOutputCollector collector) {
            if (++begun == 3) {
                BUSY.countDown();
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException swallowed) {
                    long end = System.nanoTime() + 500_000_000;
                    while (System.nanoTime() < end) {}
                }
            }
            finished++;
        }

        public void cleanup() {
            System.out.println("begun " + begun + ", finished " + finished);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("ones", new BusyCleanup());
        builder.setBolt("total", new Total()).shuffleGrouping("ones");
        try (LocalCluster cluster = new LocalCluster()) {
            cluster.submitTopology("busy", new Config(), builder.createTopology());
            BUSY.await();
        }
    }
}
