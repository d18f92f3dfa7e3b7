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
 * Emits the lines of one kind: a ride as "ride, driver", or a fare as "ride, cents".
 * A line that fails is emitted again.
 * 只发出一种行：行程是 "ride, driver"，车费是 "ride, cents"。失败的行会重发。
 */
public class TaxiSpout extends BaseRichSpout {
    private final String file;
    private final String kind;
    /** The indexes of the lines waiting to be emitted. 等待发出的各行的下标。 */
    private final Queue<Integer> waiting = new ArrayDeque<>();
    private transient SpoutOutputCollector collector;
    private transient List<String> lines;

    public TaxiSpout(String file, String kind) {
        this.file = file;
        this.kind = kind;
    }

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        try {
            lines = TextFile.readLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        lines.removeIf(line -> !line.startsWith(kind + ","));
        for (int index = 0; index < lines.size(); index++) {
            waiting.add(index);
        }
    }

    @Override
    public void nextTuple() {
        Integer index = waiting.poll();
        if (index != null) {
            String[] parts = lines.get(index).split(",");
            Object value = kind.equals("fare") ? Long.valueOf(parts[2]) : parts[2];
            collector.emit(new Values(parts[1], value), index);
        }
    }

    @Override
    public void fail(Object messageId) {
        waiting.add((Integer) messageId);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("ride", kind.equals("fare") ? "cents" : "driver"));
    }
}
