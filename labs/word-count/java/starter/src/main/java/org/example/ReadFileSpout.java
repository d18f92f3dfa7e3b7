package org.example;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.Map;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Values;

/** Emits the lines of a text file, one for each call. 每次调用发出文本文件的一行。 */
public class ReadFileSpout extends BaseRichSpout {
    private final String file;
    private transient SpoutOutputCollector collector;
    private transient Iterator<String> lines;

    /** With null, it reads sample.txt from the jar. 参数为 null 时，读取 jar 里的 sample.txt。 */
    public ReadFileSpout(String file) {
        this.file = file;
    }

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        try {
            BufferedReader reader = file == null
                    ? TextFile.open("sample.txt", () -> ReadFileSpout.class.getResourceAsStream("/sample.txt"))
                    : TextFile.open(file);
            lines = reader.lines().iterator();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void nextTuple() {
        if (lines.hasNext()) {
            String line = lines.next();
            collector.emit(new Values(line));
        }
    }

    /** Storm calls `ack` or `fail` for each tuple with a message id. 每个带消息 id 的 tuple 都会触发 ack 或 fail。 */
    @Override
    public void ack(Object id) {
        // Keep both prints: the lab's checks read them. 请保留这两处打印：实验的检查要读它们。
        System.out.println("acked: " + id);
    }

    @Override
    public void fail(Object id) {
        System.out.println("failed: " + id);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("line"));
    }
}
