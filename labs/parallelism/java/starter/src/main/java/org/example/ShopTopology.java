package org.example;

import java.io.Reader;
import java.util.Map;
import java.util.Properties;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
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
import org.apache.storm.utils.Utils;

/** The exercise: two bolts wait for other servers. 独立练习：两个 bolt 都要等别的服务器。 */
public class ShopTopology {

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("orders", new OrderSpout(read("orders")));
        builder.setBolt("stock", new WaitingBolt(read("stock")), 2).shuffleGrouping("orders");
        builder.setBolt("pay", new WaitingBolt(read("pay")), 2).shuffleGrouping("stock");
        Config conf = new Config();
        // Shuffle takes the tasks in turn, as in lab 3. shuffle 轮流发给各个 task，和实验 3 一样。
        conf.put("topology.disable.loadaware.messaging", true);
        StormSubmitter.submitTopology("shop", conf, builder.createTopology());
    }

    private static int read(String name) throws Exception {
        Properties load = new Properties();
        try (Reader file = TextFile.open("shop.txt")) {
            load.load(file);
        }
        return Integer.parseInt(load.getProperty(name));
    }

    /** An order is only the time at which it came. 订单的内容只有它到来的时间。 */
    static class OrderSpout extends BaseRichSpout {
        private final int perSecond;
        private transient SpoutOutputCollector collector;

        OrderSpout(int perSecond) {
            this.perSecond = perSecond;
        }

        @Override
        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
        }

        @Override
        public void nextTuple() {
            Utils.sleep(1000 / perSecond);
            collector.emit(new Values(System.currentTimeMillis()));
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("cameMs"));
        }
    }

    static class WaitingBolt extends BaseBasicBolt {
        private final int waitMs;
        private String name;

        WaitingBolt(int waitMs) {
            this.waitMs = waitMs;
        }

        @Override
        public void prepare(Map<String, Object> conf, TopologyContext context) {
            name = context.getThisComponentId();
        }

        @Override
        public void execute(Tuple tuple, BasicOutputCollector collector) {
            Utils.sleep(waitMs);
            System.out.println(name + ": the order is " + (System.currentTimeMillis() - tuple.getLong(0)) + " ms old");
            collector.emit(new Values(tuple.getLong(0)));
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("cameMs"));
        }
    }
}
