// check: fails file-overwritten in save, no-message-id in fines
// Each start empties the file, and a replay has no id.
import java.io.*;
import java.nio.file.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

class FinesOverwritten {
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
            collector.emit(read((Integer) id));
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
        Writer writer;

        public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
            try {
                writer = new FileWriter("fines/all.txt");
            } catch (IOException thrown) {
                throw new UncheckedIOException(thrown);
            }
            this.collector = collector;
        }

        public void execute(Tuple tuple) {
            try {
                writer.write(tuple.getString(0) + " owes " + tuple.getInteger(1) + "\n");
                writer.flush();
            } catch (IOException thrown) {
                throw new UncheckedIOException(thrown);
            }
            collector.ack(tuple);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        new File("fines").mkdirs();
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("fines", new FineSpout());
        builder.setBolt("save", new SaveBolt(), 1).globalGrouping("fines");
        StormSubmitter.submitTopology("fines", new Config(), builder.createTopology());
    }
}
