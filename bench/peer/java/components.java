/* Spouts and bolts of the measured topologies, as Apache Storm's users write them. As ../components.ts. */
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.ShellBolt;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.IRichBolt;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.topology.base.BaseRichBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;

class RowSpout extends BaseRichSpout {
    /** At full speed one tuple in so many has its latency taken. A prime: no stream is left out. */
    private static final int MEASURED_ONE_IN = 17;
    private static final long LATE_NS_MAX = 100_000_000;
    private static final Long NOT_MEASURED = 0L;

    private final String folder;
    private final String shape;
    private final boolean acked;
    private final int rate;
    private final long emitNs;
    protected transient SpoutOutputCollector collector;
    private transient Rows rows;
    private transient Meter meter;
    private int emitted;
    private long startNs;
    private long firstAckNs;

    RowSpout(Map<String, Object> options) {
        folder = (String) options.get("folder");
        shape = (String) options.get("shape");
        acked = (Boolean) options.get("acked");
        rate = ((Number) options.get("rate")).intValue();
        emitNs = 1_000_000 * ((Number) options.getOrDefault("emitMs", 0)).longValue();
    }

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        rows = Rows.of(shape);
        meter = new Meter(folder, "spout-" + context.getThisTaskId());
        startNs = System.nanoTime();
    }

    @Override
    public void nextTuple() {
        if (rate > 0 && !isDue()) return;
        int index = emitted++;
        if (!acked) send(index, rows.at(index), null);
        else send(index, rows.at(index), rate > 0 || index % MEASURED_ONE_IN == 0 ? (Long) System.nanoTime() : NOT_MEASURED);
    }

    /** What was missed while the process stood still is not caught up. */
    private boolean isDue() {
        if (firstAckNs != 0 && System.nanoTime() - firstAckNs > emitNs) return false;
        long lateNs = System.nanoTime() - startNs - (long) (emitted * 1e9 / rate);
        if (lateNs > LATE_NS_MAX) startNs += lateNs;
        return lateNs >= 0;
    }

    protected void send(int index, Values values, Long messageId) {
        if (messageId == null) collector.emit(values);
        else collector.emit(values, messageId);
    }

    @Override
    public void ack(Object messageId) {
        if (emitNs > 0 && firstAckNs == 0) firstAckNs = System.nanoTime();
        meter.acked((Long) messageId);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        if (shape.equals("clicks")) declarer.declare(Clicks.FIELDS);
        else if (shape.equals("sensors")) declarer.declare(Sensors.FIELDS);
        else if (shape.equals("mixed")) declarer.declare(new Fields("row", "number", "fraction", "flag", "text", "list"));
        else declarer.declare(new Fields("row"));
    }
}

/** The tuples take turns on all streams. */
class StreamsSpout extends RowSpout {
    static final String[] STREAMS = new String[100];

    static {
        for (int i = 0; i < STREAMS.length; i++) STREAMS[i] = "stream-" + i;
    }

    StreamsSpout(Map<String, Object> options) {
        super(options);
    }

    @Override
    protected void send(int index, Values values, Long messageId) {
        collector.emit(STREAMS[index % STREAMS.length], values, messageId);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        for (String stream : STREAMS) declarer.declareStream(stream, new Fields("row"));
    }
}

abstract class PlainBolt extends BaseRichBolt {
    protected transient OutputCollector collector;

    @Override
    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class SplitBolt extends PlainBolt {
    @Override
    public void execute(Tuple tuple) {
        for (String word : tuple.getString(0).split(" ")) collector.emit(tuple, new Values(word));
        collector.ack(tuple);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("word"));
    }
}

/** Each word goes on with the other five fields. */
class MixedSplitBolt extends PlainBolt {
    @Override
    public void execute(Tuple tuple) {
        List<Object> row = tuple.getValues();
        for (String word : tuple.getString(0).split(" ")) {
            collector.emit(tuple, new Values(word, row.get(1), row.get(2), row.get(3), row.get(4), row.get(5)));
        }
        collector.ack(tuple);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("word", "number", "fraction", "flag", "text", "list"));
    }
}

class AsyncSplitBolt extends SplitBolt {
    private transient ExecutorService other;

    @Override
    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        super.prepare(conf, context, collector);
        other = Executors.newSingleThreadExecutor();
    }

    @Override
    public void execute(Tuple tuple) {
        other.execute(() -> super.execute(tuple));
    }
}

/** It needs no folder `resources` in the topology's jar. */
class ProcessSplitBolt extends ShellBolt implements IRichBolt {
    ProcessSplitBolt(String... command) {
        super(command);
        changeChildCWD(false);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("word"));
    }

    @Override
    public Map<String, Object> getComponentConfiguration() {
        return null;
    }
}

class PassBolt extends PlainBolt {
    @Override
    public void execute(Tuple tuple) {
        collector.emit(tuple, new Values(tuple.getValue(0)));
        collector.ack(tuple);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("row"));
    }
}

class ComputeBolt extends PassBolt {
    private static final int STEPS = 500_000;

    @Override
    public void execute(Tuple tuple) {
        int state = tuple.getString(0).length();
        for (int step = 0; step < STEPS; step++) {
            state ^= state << 13;
            state ^= state >>> 17;
            state ^= state << 5;
        }
        collector.emit(tuple, new Values(state));
        collector.ack(tuple);
    }
}

/** The last bolt of a topology: its meter says what has arrived. */
class SinkBolt extends PlainBolt {
    private final String folder;
    private transient Meter meter;

    SinkBolt(String folder) {
        this.folder = folder;
    }

    @Override
    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        super.prepare(conf, context, collector);
        meter = new Meter(folder, "sink-" + context.getThisTaskId());
    }

    @Override
    public void execute(Tuple tuple) {
        collector.ack(tuple);
        meter.counted();
    }
}

class CountBolt extends SinkBolt {
    private final Map<String, Integer> counts = new HashMap<>();

    CountBolt(String folder) {
        super(folder);
    }

    @Override
    public void execute(Tuple tuple) {
        counts.merge(tuple.getString(0), 1, Integer::sum);
        super.execute(tuple);
    }
}

class AsyncCountBolt extends CountBolt {
    private transient ExecutorService other;

    AsyncCountBolt(String folder) {
        super(folder);
    }

    @Override
    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        super.prepare(conf, context, collector);
        other = Executors.newSingleThreadExecutor();
    }

    @Override
    public void execute(Tuple tuple) {
        other.execute(() -> super.execute(tuple));
    }
}

/** Gets a DRPC request's id and its arguments. */
class ExclaimBolt extends BaseBasicBolt {
    @Override
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        collector.emit(new Values(tuple.getValue(0), tuple.getString(1) + "!"));
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("id", "result"));
    }
}
