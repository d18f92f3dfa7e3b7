// A word count with acks, shaped like lab 2. Arguments: FOLDER WORKERS.
// The file FOLDER/request has a pace and a number. Each new request makes the tasks write their numbers.
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.storm.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.Utils;

public class PacedWords {
    enum Pace { idle, slow, fast }

    static final Map<String, Supplier<String>> REPORTS = new ConcurrentHashMap<>();
    static volatile Pace pace = Pace.idle;
    static volatile Path folder;

    static synchronized void addReport(Map<String, Object> conf, String name, Supplier<String> report) {
        folder = Paths.get((String) conf.get("folder"));
        REPORTS.put(name, report);
        if (REPORTS.size() > 1) return;
        Thread thread = new Thread(PacedWords::answerRequests, "bench");
        thread.setDaemon(true);
        thread.start();
    }

    static void answerRequests() {
        for (Set<String> answered = new HashSet<>(); ; Utils.sleep(250)) {
            String[] request = read("request").split(" ");
            if (request.length < 2) continue;
            pace = Pace.valueOf(request[0]);
            REPORTS.forEach((name, report) -> {
                String file = name + "." + request[1];
                if (answered.add(file)) write(file, report.get());
            });
        }
    }

    static String read(String name) {
        try {
            return Files.readString(folder.resolve(name));
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    static void write(String name, String text) {
        try {
            Files.move(Files.writeString(folder.resolve("." + name), text), folder.resolve(name));
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    public static class Lines extends BaseRichSpout {
        SpoutOutputCollector collector;
        String[] lines;
        volatile long sent, acked, failed;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
            addReport(conf, "spout", () -> sent + " " + acked + " " + failed + " " + System.currentTimeMillis());
            lines = read("lines").split("\n");
        }

        public void nextTuple() {
            if (pace == Pace.slow) Utils.sleep(100);
            if (pace != Pace.idle || sent == 0) collector.emit(new Values(lines[(int) (sent % lines.length)]), sent++);
        }

        public void ack(Object id) {
            if (acked++ == 0) write("first", "acked");
        }

        public void fail(Object id) {
            failed++;
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("line"));
        }
    }

    public static class Split extends BaseBasicBolt {
        public void execute(Tuple tuple, BasicOutputCollector collector) {
            for (String word : tuple.getString(0).split(" ")) collector.emit(new Values(word));
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("word"));
        }
    }

    public static class Count extends BaseBasicBolt {
        final Map<String, long[]> counts = new ConcurrentHashMap<>();

        public void prepare(Map<String, Object> conf, TopologyContext context) {
            addReport(conf, "count" + context.getThisTaskIndex(), () -> {
                StringBuilder text = new StringBuilder("\n");
                counts.forEach((word, count) -> text.append(word).append(' ').append(count[0]).append('\n'));
                return text.toString();
            });
        }

        public void execute(Tuple tuple, BasicOutputCollector collector) {
            counts.computeIfAbsent(tuple.getString(0), word -> new long[1])[0]++;
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("lines", new Lines());
        builder.setBolt("split", new Split(), 4).shuffleGrouping("lines");
        builder.setBolt("count", new Count(), 2).fieldsGrouping("split", new Fields("word"));
        Config conf = new Config();
        conf.put("folder", args[0]);
        conf.setNumWorkers(Integer.parseInt(args[1]));
        conf.setMaxSpoutPending(2000);
        StormSubmitter.submitTopology("words", conf, builder.createTopology());
    }
}
