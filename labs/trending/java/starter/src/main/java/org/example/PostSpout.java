package org.example;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Values;

/**
 * Emits the posts of a file. A post that fails is emitted again, with its old time.
 * 发出文件里的帖子。失败的帖子会带着原来的时间重发。
 */
public class PostSpout extends BaseRichSpout {
    private final String file;
    /** The indexes of the lines waiting to be emitted. 等待发出的各行的下标。 */
    private final Queue<Integer> waiting = new ArrayDeque<>();
    private transient SpoutOutputCollector collector;
    private transient List<String> lines;

    public PostSpout(String file) {
        this.file = file;
    }

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        try {
            lines = TextFile.readLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (int index = 0; index < lines.size(); index++) {
            waiting.add(index);
        }
    }

    @Override
    public void nextTuple() {
        Integer index = waiting.poll();
        if (index != null) {
            String[] parts = lines.get(index).split(",");
            collector.emit(new Values(parts[0], Long.parseLong(parts[1]), parts[2]), index);
        }
    }

    @Override
    public void fail(Object messageId) {
        waiting.add((Integer) messageId);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("id", "time", "tag"));
    }
}
