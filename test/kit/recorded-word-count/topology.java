/* The word count of topology.ts in Java, with the same arguments, the same text and the same records. */
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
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
import org.apache.storm.utils.Utils;

class RecordedWordCount {
    static final int SPOUTS = 2;

    /** The further argument --burst lets this many sentences come at once, which makes the workers batch their acks. */
    static int getBurst(Map<String, Object> conf) {
        return Integer.parseInt((String) conf.getOrDefault("text.burst", "1"));
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("spout", new RecordingSpout(), SPOUTS);
        builder.setBolt("split", new SplitBolt(), 4).shuffleGrouping("spout");
        builder.setBolt("count", new RecordingCountBolt(), 2).fieldsGrouping("split", new Fields("word"));
        Config conf = new Config();
        for (int at = 0; at < args.length; at += 2) conf.put(args[at].replace("--", "text."), args[at + 1]);
        conf.setNumWorkers(2);
        conf.setMaxSpoutPending(200);
        conf.setMessageTimeoutSecs(5);
        Files.createDirectories(Path.of((String) conf.get("text.folder")));
        StormSubmitter.submitTopology("recorded-word-count", conf, builder.createTopology());
    }
}

/** A file of lines. Each line is one write, so kill -9 leaves no half line. It stays open until the worker ends. */
class Records {
    private final Path path;
    private FileOutputStream output;

    Records(Map<String, Object> conf, String name) {
        path = Path.of((String) conf.get("text.folder"), name);
    }

    void add(String line) {
        try {
            if (output == null) output = new FileOutputStream(path.toFile(), true);
            output.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> lines() {
        try {
            return Files.exists(path) ? Files.readAllLines(path) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

class RecordingSpout extends BaseRichSpout {
    private final ArrayDeque<Integer> failed = new ArrayDeque<>();
    private final BitSet acked = new BitSet();
    private transient SpoutOutputCollector collector;
    private transient Records emits, acks;
    private long startMs, life;
    private int sentences, perSecond, burst, attempts, next;

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        sentences = Integer.parseInt((String) conf.get("text.sentences"));
        perSecond = Integer.parseInt((String) conf.get("text.rate"));
        burst = RecordedWordCount.getBurst(conf);
        next = context.getThisTaskIndex();
        emits = new Records(conf, "emits-" + next);
        acks = new Records(conf, "acks-" + next);
        Records starts = new Records(conf, "start");
        starts.add("" + System.currentTimeMillis());
        startMs = Long.parseLong(starts.lines().get(0));
        life = emits.lines().stream().filter(line -> line.startsWith("open")).count();
        for (String line : acks.lines()) acked.set(indexOf(line));
        emits.add("open " + life + " " + ProcessHandle.current().pid());
    }

    @Override
    public void nextTuple() {
        Integer index = failed.poll();
        if (index == null) {
            while (acked.get(next)) next += RecordedWordCount.SPOUTS;
            if (next >= sentences || System.currentTimeMillis() < startMs + next / burst * burst * 1000L / perSecond) return;
            index = next;
            next += RecordedWordCount.SPOUTS;
        }
        String id = index + " " + life + "." + attempts++;
        emits.add("emit " + id);
        collector.emit(new Values(sentenceOf(index), id), id);
    }

    @Override
    public void ack(Object id) {
        acks.add((String) id);
    }

    @Override
    public void fail(Object id) {
        emits.add("fail " + id);
        failed.add(indexOf((String) id));
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("sentence", "id"));
    }

    private static int indexOf(String id) {
        return Integer.parseInt(id.split(" ")[0]);
    }

    /** See text.ts. */
    private static String sentenceOf(int index) {
        StringJoiner words = new StringJoiner(" ");
        for (int position = 0; position < 3 + mixed(index) % 6; position++) words.add("w" + mixed(index * 31 + position + 7) % 60);
        return words.toString();
    }

    private static int mixed(int number) {
        return ((number + 1) * 0x9e3779b1 >>> 8) & 0xffff;
    }
}

/** Works slowly, so that sentences are in flight when a process dies. */
class SplitBolt extends BaseBasicBolt {
    private int executed, perPause;

    @Override
    public void prepare(Map<String, Object> conf, TopologyContext context) {
        perPause = Math.max(1, RecordedWordCount.getBurst(conf) / 4);
    }

    @Override
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        if (++executed % perPause == 0) Utils.sleep(2 * perPause);
        String[] words = tuple.getString(0).split(" ");
        for (int position = 0; position < words.length; position++) {
            collector.emit(new Values(words[position], tuple.getString(1) + " " + position));
        }
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("word", "place"));
    }
}

class RecordingCountBolt extends BaseBasicBolt {
    private transient Records counts;

    @Override
    public void prepare(Map<String, Object> conf, TopologyContext context) {
        counts = new Records(conf, "counts-" + context.getThisTaskIndex());
    }

    @Override
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        counts.add(tuple.getString(1) + " " + tuple.getString(0));
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}
