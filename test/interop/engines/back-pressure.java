// Sends rounds of numbers through tiny queues to a slow bolt in each of two workers. The spout logs each round's outcome.
import java.util.Map;
import java.util.UUID;
import org.apache.storm.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;

class BackPressure {
    static final int NUMBERS = 2000;
    static final int QUEUE_SIZE = 32;
    /** What the bolt in this worker has counted in the current round. */
    static volatile int counted;

    static class Numbers extends BaseRichSpout {
        SpoutOutputCollector collector;
        String round;
        int sent, acked, lead;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
            Object jar = JCQueue.class.getProtectionDomain().getCodeSource().getLocation();
            System.out.println("waits with " + conf.get(Config.TOPOLOGY_BOLT_WAIT_STRATEGY) + " and " + jar);
            beginRound();
        }

        void beginRound() {
            round = UUID.randomUUID().toString();
            sent = acked = lead = 0;
        }

        public void nextTuple() {
            if (sent == NUMBERS) return;
            lead = Math.max(lead, sent - counted);
            collector.emit(new Values(round, sent++), round);
        }

        public void ack(Object id) {
            // Besides the queue, one number may be on its way into it, and one out of it.
            if (id.equals(round) && ++acked == NUMBERS) endRound(lead <= QUEUE_SIZE + 2 ? "exact" : "unthrottled");
        }

        public void fail(Object id) {
            if (id.equals(round)) endRound("failed");
        }

        void endRound(String outcome) {
            System.out.println("round " + round + " is " + outcome);
            // All threads fall asleep between the rounds.
            Utils.sleep(500);
            beginRound();
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("round", "number"));
        }
    }

    /** Fails a number after any that was lost, repeated or overtaken. */
    static class Count extends BaseBasicBolt {
        String round;

        public void execute(Tuple tuple, BasicOutputCollector collector) {
            if (!tuple.getString(0).equals(round)) counted = 0;
            round = tuple.getString(0);
            if (tuple.getInteger(1) != counted++) throw new FailedException();
            if (Math.random() < 0.005) Utils.sleep(30);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("numbers", new Numbers());
        builder.setBolt("count", new Count(), 2).allGrouping("numbers");
        Config conf = new Config();
        conf.setNumWorkers(2);
        conf.put(Config.TOPOLOGY_EXECUTOR_RECEIVE_BUFFER_SIZE, QUEUE_SIZE);
        conf.put(Config.TOPOLOGY_TRANSFER_BUFFER_SIZE, QUEUE_SIZE);
        StormSubmitter.submitTopology("back-pressure", conf, builder.createTopology());
    }
}
