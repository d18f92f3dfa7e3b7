// check: holds at-least-once
// Each task replaces its file of totals after each tuple, and reads it at its start.
import java.io.*;
import java.nio.file.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

class FinesRestored {
    static class FineSpout extends BaseRichSpout {
        SpoutOutputCollector collector;
        int next;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
        }

        public void nextTuple() {
            if (next < 12) collector.emit(read(next), next++);
        }

        public void fail(Object id) {
            collector.emit(read((Integer) id), id);
        }

        Values read(int number) {
            return new Values("reader" + number % 4, 10 + number);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("reader", "cents"));
        }
    }

    static class SaveBolt extends BaseRichBolt {
        OutputCollector collector;
        Properties totals = new Properties();
        String name;

        public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
            try {
                name = "part-" + context.getThisTaskIndex();
                try (DirectoryStream<Path> files = Files.newDirectoryStream(Files.createDirectories(Paths.get("fines/totals")), name)) {
                    for (Path file : files) totals.load(new ByteArrayInputStream(Files.readAllBytes(file)));
                }
            } catch (IOException thrown) {
                throw new UncheckedIOException(thrown);
            }
            this.collector = collector;
        }

        public void execute(Tuple tuple) {
            try {
                int total = Integer.parseInt(totals.getProperty(tuple.getString(0), "0")) + tuple.getInteger(1);
                totals.setProperty(tuple.getString(0), String.valueOf(total));
                try (OutputStream output = new FileOutputStream("fines/" + name)) {
                    totals.store(output, null);
                }
                Files.move(Paths.get("fines", name), Paths.get("fines/totals", name), StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException thrown) {
                throw new UncheckedIOException(thrown);
            }
            collector.ack(tuple);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("fines", new FineSpout());
        builder.setBolt("save", new SaveBolt(), 2).fieldsGrouping("fines", new Fields("reader"));
        StormSubmitter.submitTopology("fines", new Config(), builder.createTopology());
    }
}
