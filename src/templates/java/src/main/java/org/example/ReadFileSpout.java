package org.example;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Values;

/** Emits the lines of a text. A line that fails is emitted again. */
public class ReadFileSpout extends BaseRichSpout {
    private final String file;
    private transient BufferedReader reader;
    private transient SpoutOutputCollector collector;
    private transient Map<Long, String> pending;
    private transient Queue<Long> failed;
    private long number;

    /** Null: the text in the jar. */
    public ReadFileSpout(String file) {
        this.file = file;
    }

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        pending = new HashMap<>();
        failed = new ArrayDeque<>();
        try {
            reader = file == null
                ? TextFile.open("text.txt", () -> getClass().getResourceAsStream("/text.txt"))
                : TextFile.open(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void nextTuple() {
        Long id = failed.poll();
        if (id == null) {
            String line = nextLine();
            if (line == null) {
                return;
            }
            id = number++;
            pending.put(id, line);
        }
        collector.emit(new Values(pending.get(id)), id);
    }

    private String nextLine() {
        try {
            return reader.readLine();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void ack(Object id) {
        pending.remove(id);
    }

    @Override
    public void fail(Object id) {
        failed.add((Long) id);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("line"));
    }
}
