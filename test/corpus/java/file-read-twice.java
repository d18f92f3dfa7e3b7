// check: fails input-read-twice in readings
// Both spout tasks read the whole file.
import java.io.*;
import java.nio.file.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

class Readings extends BaseRichSpout {
    private List<String> lines;
    private final Deque<Integer> waiting = new ArrayDeque<>();
    private SpoutOutputCollector collector;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        try {
            lines = Files.readAllLines(Paths.get("readings.csv"));
        } catch (IOException thrown) {
            throw new UncheckedIOException(thrown);
        }
        for (int n = 0; n < lines.size(); n++) waiting.add(n);
    }

    public void nextTuple() {
        if (waiting.isEmpty()) return;
        int n = waiting.poll();
        collector.emit(new Values(lines.get(n)), n);
    }

    public void fail(Object id) {
        waiting.add((Integer) id);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("line"));
    }
}

class Parse extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        collector.emit(new Values((Object[]) tuple.getString(0).split(",")));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("time", "degrees"));
    }
}

class Chart extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class FileReadTwice {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("readings", new Readings(), 2);
        builder.setBolt("parse", new Parse()).shuffleGrouping("readings");
        builder.setBolt("chart", new Chart()).shuffleGrouping("parse");
        Config conf = new Config();
        StormSubmitter.submitTopology("file-read-twice", conf, builder.createTopology());
    }
}
