package org.example;

import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.StormSubmitter;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Values;

/**
 * At most once: a line is marked as done before it is sent, and is never tracked.
 * 至多一次：先划掉，再发送，不问结果。
 */
public class Most extends BaseRichSpout {
    private final String file;
    private transient SpoutOutputCollector collector;
    private long dueMs;

    public static void main(String[] args) throws Exception {
        int run = args.length > 0 ? Integer.parseInt(args[0]) : 1;
        String file = Checkpoint.getFile("most", run);
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("lines", new Most(file));
        builder.setBolt("count", new CountBolt(file, run)).shuffleGrouping("lines");
        Config conf = new Config();
        // With a short queue the spout cannot run far ahead of a slow bolt.
        // 队列很短，所以 bolt 慢的时候，spout 也不会超前太多。
        conf.put(Config.TOPOLOGY_EXECUTOR_RECEIVE_BUFFER_SIZE, 128);
        // storm-lab and `storm jar` set storm.jar. An IDE does not, so there the topology runs in this process.
        // storm-lab 和 `storm jar` 会设置 storm.jar。IDE 不会，这时 topology 就在本进程里运行。
        if (System.getProperty("storm.jar") == null) {
            // This is for breakpoints; see `storm-lab docs ide`. 用于断点调试。
            conf.put(Config.TOPOLOGY_WORKER_TIMEOUT_SECS, 600);
            new LocalCluster().submitTopology("most", conf, builder.createTopology());
        } else {
            StormSubmitter.submitTopology("most", conf, builder.createTopology());
        }
    }

    public Most(String file) {
        this.file = file;
    }

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    @Override
    public void nextTuple() {
        long sent = Checkpoint.open(file).read("sent");
        if (sent == Text.LINES || System.currentTimeMillis() < dueMs) {
            return;
        }
        dueMs = System.currentTimeMillis() + Text.PAUSE_MS;
        Checkpoint.open(file).write("sent", sent + Text.LINES_AT_ONCE);
        System.out.println("lines sent: " + (sent + Text.LINES_AT_ONCE));
        for (long line = sent + 1; line <= sent + Text.LINES_AT_ONCE; line++) {
            collector.emit(new Values(line, Text.lineAt(line)));
        }
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("number", "line"));
    }
}
