package org.example;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseRichBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;

/**
 * The topology around your PackBolt. Do not change it: the check reads what it prints.
 * A line of the file has an order, its status, and optionally how many times its parcel gets lost.
 * At an empty line, the spout waits until all earlier orders are acked.
 *
 * 你的 PackBolt 所在的 topology。请不要修改：检查要读它打印的内容。
 * 文件的每一行是订单和状态，后面还可以写它的包裹要丢失几次。遇到空行时，spout 会等到之前的订单都被 ack。
 */
public class ParcelTopology {
    private static final int TIMEOUT_SECS = 10;
    private static final int ATTEMPTS_MAX = 10;

    public static void main(String[] args) throws Exception {
        List<String> lines = TextFile.readLines(args[0]);
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("orders", new OrderFileSpout(lines));
        builder.setBolt("pack", new PackBolt()).shuffleGrouping("orders");
        builder.setBolt("ship", new ShipBolt(lines)).shuffleGrouping("pack");
        Config conf = new Config();
        conf.setMessageTimeoutSecs(TIMEOUT_SECS);
        StormSubmitter.submitTopology("parcels", conf, builder.createTopology());
    }

    /** The message id of an order. 订单的消息 id。 */
    static class Attempt {
        final String[] values;
        final int number;
        final long sentMs = System.currentTimeMillis();

        Attempt(String[] values, int number) {
            this.values = values;
            this.number = number;
        }

        void print(String event) {
            System.out.println("order " + values[0] + ": " + event);
        }
    }

    /** Replays failed orders. 重发失败的订单。 */
    static class OrderFileSpout extends BaseRichSpout {
        private final LinkedList<String> lines;
        private transient SpoutOutputCollector collector;
        private int pending;

        OrderFileSpout(List<String> lines) {
            this.lines = new LinkedList<>(lines);
        }

        @Override
        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
        }

        @Override
        public void nextTuple() {
            while ("".equals(lines.peek()) && pending == 0) {
                lines.remove();
            }
            if (!lines.isEmpty() && !lines.peek().isEmpty()) {
                send(lines.remove().split(" "), 1);
            }
        }

        @Override
        public void ack(Object id) {
            pending--;
            ((Attempt) id).print("acked");
        }

        /** A real spout would never give up. This one does, so that each run ends. 为了让每次运行都能结束，它有时会放弃。 */
        @Override
        public void fail(Object id) {
            Attempt attempt = (Attempt) id;
            pending--;
            boolean isLate = System.currentTimeMillis() - attempt.sentMs > TIMEOUT_SECS * 1000 / 2;
            if (isLate || attempt.number == ATTEMPTS_MAX) {
                attempt.print(isLate ? "timed out" : "given up");
                lines.clear();
            } else {
                attempt.print("failed");
                send(attempt.values, attempt.number + 1);
            }
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("order", "status"));
        }

        private void send(String[] values, int number) {
            pending++;
            collector.emit(new Values(values[0], values[1]), new Attempt(values, number));
        }
    }

    /** Loses the parcels that the file tells it to. 按文件的要求丢掉包裹。 */
    static class ShipBolt extends BaseRichBolt {
        /** An order appears here once for each loss that is still to come. 订单还要丢几次，就在这里出现几次。 */
        private final List<String> losses = new ArrayList<>();
        private transient OutputCollector collector;

        ShipBolt(List<String> lines) {
            for (String line : lines) {
                String[] words = line.split(" ");
                losses.addAll(Collections.nCopies(words.length > 2 ? Integer.parseInt(words[2]) : 0, words[0]));
            }
        }

        @Override
        public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
            this.collector = collector;
        }

        @Override
        public void execute(Tuple tuple) {
            boolean isLost = false;
            for (String order : String.valueOf(tuple.getValue(0)).split(" ")) {
                isLost = isLost || losses.remove(order);
            }
            if (isLost) {
                System.out.println("parcel lost: " + tuple.getValue(0));
                collector.fail(tuple);
            } else {
                System.out.println("parcel shipped: " + tuple.getValue(0));
                collector.ack(tuple);
            }
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }
}
