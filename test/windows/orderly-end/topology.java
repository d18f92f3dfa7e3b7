/* The topology of topology.ts in Java. It also notes that a shutdown hook has run. */
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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

class OrderlyEnd {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("spout", new OneWordSpout(args[0]));
        builder.setBolt("bolt", new NotingBolt(args[0])).shuffleGrouping("spout");
        Config conf = new Config();
        conf.setNumWorkers(2);
        StormSubmitter.submitTopology("orderly-end", conf, builder.createTopology());
    }

    static void note(String file, String event) {
        try {
            Files.writeString(Path.of(file), event + "\n", CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

class OneWordSpout extends BaseRichSpout {
    private final String file;
    private transient SpoutOutputCollector collector;
    private boolean isDue = true;

    OneWordSpout(String file) {
        this.file = file;
    }

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    @Override
    public void nextTuple() {
        if (isDue) collector.emit(new Values("storm"), 1);
        isDue = false;
    }

    @Override
    public void ack(Object id) {
        OrderlyEnd.note(file, "ack");
    }

    @Override
    public void fail(Object id) {
        isDue = true;
    }

    @Override
    public void close() {
        OrderlyEnd.note(file, "close");
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("word"));
    }
}

class NotingBolt extends BaseBasicBolt {
    private final String file;

    NotingBolt(String file) {
        this.file = file;
    }

    @Override
    public void prepare(Map<String, Object> conf, TopologyContext context) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> OrderlyEnd.note(file, "hook")));
    }

    @Override
    public void execute(Tuple tuple, BasicOutputCollector collector) {}

    @Override
    public void cleanup() {
        OrderlyEnd.note(file, "cleanup");
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}
