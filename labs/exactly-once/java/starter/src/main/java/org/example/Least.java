package org.example;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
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
 * At least once: a line is marked as done when it is acked; until then it is replayed.
 * 至少一次：ack 之后才划掉，否则会重发。
 */
public class Least extends BaseRichSpout {
    private final String file;
    /** Sent, and not acked. 已发送，还没有 ack。 */
    private final Set<Long> waiting = new HashSet<>();
    private transient SpoutOutputCollector collector;
    private long dueMs;

    public static void main(String[] args) throws Exception {
        int run = args.length > 0 ? Integer.parseInt(args[0]) : 1;
        String file = Checkpoint.getFile("least", run);
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("lines", new Least(file));
        builder.setBolt("count", new CountBolt(file, run)).shuffleGrouping("lines");

        Config conf = new Config();
        // storm-lab and `storm jar` set storm.jar. An IDE does not, so there the topology runs in this process.
        // storm-lab 和 `storm jar` 会设置 storm.jar。IDE 不会，这时 topology 就在本进程里运行。
        if (System.getProperty("storm.jar") == null) {
            // This is for breakpoints; see `storm-lab docs ide`. 用于断点调试。
            conf.put(Config.TOPOLOGY_WORKER_TIMEOUT_SECS, 600);
            new LocalCluster().submitTopology("least", conf, builder.createTopology());
        } else {
            StormSubmitter.submitTopology("least", conf, builder.createTopology());
        }
    }

    public Least(String file) {
        this.file = file;
    }

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    @Override
    public void nextTuple() {
        long sent = Checkpoint.open(file).read("sent");
        if (sent == Text.LINES || !waiting.isEmpty() || System.currentTimeMillis() < dueMs) {
            return;
        }
        dueMs = System.currentTimeMillis() + Text.PAUSE_MS;
        for (long line = sent + 1; line <= sent + Text.LINES_AT_ONCE; line++) {
            send(line);
        }
    }

    @Override
    public void ack(Object line) {
        waiting.remove(line);
        if (waiting.isEmpty()) {
            long sent = Checkpoint.open(file).read("sent") + Text.LINES_AT_ONCE;
            Checkpoint.open(file).write("sent", sent);
            System.out.println("lines sent: " + sent);
        }
    }

    @Override
    public void fail(Object line) {
        send((Long) line);
    }

    private void send(long line) {
        waiting.add(line);
        collector.emit(new Values(line, Text.lineAt(line)), line);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("number", "line"));
    }
}
