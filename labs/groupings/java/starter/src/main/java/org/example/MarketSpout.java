package org.example;

import java.io.IOException;
import java.util.LinkedList;
import java.util.Map;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Values;

/** Emits the prices and the sales of a file, on two streams. 把文件里的价格和销售记录分别发到两个 stream。 */
public class MarketSpout extends BaseRichSpout {
    private final LinkedList<String> lines;
    private transient SpoutOutputCollector collector;

    public MarketSpout(String file) throws IOException {
        lines = new LinkedList<>(TextFile.readLines(file));
    }

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    @Override
    public void nextTuple() {
        if (lines.isEmpty()) {
            return;
        }
        String[] words = lines.remove().split(" ");
        if (words[0].equals("price")) {
            collector.emit("prices", new Values(words[1], Integer.parseInt(words[2])));
        } else if (words[0].equals("sale")) {
            collector.emit("sales", new Values(words[1], words[2], Integer.parseInt(words[3])));
        }
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declareStream("prices", new Fields("kind", "price"));
        declarer.declareStream("sales", new Fields("city", "kind", "count"));
    }
}
