import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.storm.Config;
import org.apache.storm.bolt.JoinBolt;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BoltDeclarer;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.WindowedBoltExecutor;
import org.apache.storm.topology.base.BaseRichBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.topology.base.BaseWindowedBolt;
import org.apache.storm.topology.base.BaseWindowedBolt.Count;
import org.apache.storm.topology.base.BaseWindowedBolt.Duration;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;
import org.apache.storm.windowing.TupleWindow;

/**
 * Runs a description of windows or of a join on Apache Storm. interpreter.ts does the same on storm-lab.
 *
 * <p>No result depends on the machine's speed. Spouts take turns, and the watermark's timer is replaced by the pauses of the description.
 * At the end each spout sends a last tuple through both bolts. Queues keep their order, so its ack comes after all others.
 */
public final class WindowsInterpreter extends Interpreter {
    /** The topology's watermark interval. It is an hour, so that Storm's own timer never fires. */
    private static final int INTERVAL_MS = 3_600_000;
    private static final String END = "end";

    private final List<Object> windows = new CopyOnWriteArrayList<>();
    private final List<Object> results = new CopyOnWriteArrayList<>();
    private final List<Object> late = new CopyOnWriteArrayList<>();
    private final List<Object> acked = new CopyOnWriteArrayList<>();
    private final List<Object> failed = new CopyOnWriteArrayList<>();
    private final AtomicInteger executedRows = new AtomicInteger();
    private final AtomicInteger openSpouts = new AtomicInteger();
    private volatile List<String> fields = List.of();

    @Override
    protected StormTopology build(Config conf) {
        conf.put(Config.TOPOLOGY_ENABLE_MESSAGE_TIMEOUTS, false);
        conf.put(Config.TOPOLOGY_BOLTS_WATERMARK_EVENT_INTERVAL_MS, INTERVAL_MS);
        conf.setNumAckers(1);
        TopologyBuilder builder = new TopologyBuilder();
        BoltDeclarer windowed = builder.setBolt("window", new PausedExecutor(name, configure(createBolt())));
        List<String> inputs = Json.readStrings(description.get("inputs"));
        boolean byStream = description.get("selector").textValue().equals("STREAM");
        if (byStream) builder.setSpout("rows", new RowSpout(name, inputs, true));
        for (String input : inputs) {
            if (!byStream) builder.setSpout(input, new RowSpout(name, List.of(input), false));
            windowed.globalGrouping(byStream ? "rows" : input, byStream ? input : "default");
        }
        openSpouts.set(byStream ? 1 : inputs.size());
        JsonNode outputStream = description.path("join").path("outputStream");
        BoltDeclarer sink = builder.setBolt("sink", new Sink(name)).globalGrouping("window", END);
        sink.globalGrouping("window", outputStream.isTextual() ? outputStream.textValue() : "default");
        if (description.path("eventTime").path("hasLateStream").asBoolean()) sink.globalGrouping("window", "late");
        return builder.createTopology();
    }

    @Override
    protected boolean isOver() {
        return openSpouts.get() == 0;
    }

    @Override
    protected Object getResult() {
        return Json.createObject("windows", windows, "results", results, "fields", fields, "late", late, "acked", acked, "failed", failed);
    }

    private BaseWindowedBolt createBolt() {
        JsonNode join = description.get("join");
        if (join.isNull()) return new NamesBolt(name);
        JoinBolt.Selector selector = JoinBolt.Selector.valueOf(description.get("selector").textValue());
        JoinBolt bolt = new SeenJoinBolt(name, selector, join.get("field").textValue());
        for (JsonNode clause : join.get("clauses")) {
            String input = clause.get("input").textValue();
            String field = clause.get("field").textValue();
            String prior = clause.get("prior").textValue();
            if (clause.get("type").textValue().equals("join")) bolt.join(input, field, prior);
            else bolt.leftJoin(input, field, prior);
        }
        if (!join.get("outputStream").isNull()) bolt.withOutputStream(join.get("outputStream").textValue());
        return bolt.select(join.get("select").textValue());
    }

    private BaseWindowedBolt configure(BaseWindowedBolt bolt) {
        JsonNode length = description.get("length");
        JsonNode slide = description.get("slide");
        if (length.has("count")) {
            if (slide.isNull()) bolt.withWindow(toCount(length));
            else if (slide.has("count")) bolt.withWindow(toCount(length), toCount(slide));
            else bolt.withWindow(toCount(length), toDuration(slide));
        } else {
            if (slide.isNull()) bolt.withWindow(toDuration(length));
            else if (slide.has("count")) bolt.withWindow(toDuration(length), toCount(slide));
            else bolt.withWindow(toDuration(length), toDuration(slide));
        }
        JsonNode eventTime = description.get("eventTime");
        if (eventTime.isNull()) return bolt;
        if (eventTime.get("hasLateStream").booleanValue()) bolt.withLateTupleStream("late");
        if (eventTime.has("intervals")) bolt.withWatermarkInterval(Duration.of(eventTime.get("intervals").intValue() * INTERVAL_MS));
        return bolt.withTimestampField("time").withLag(Duration.of(eventTime.get("lagMs").intValue()));
    }

    private static Count toCount(JsonNode extent) {
        return Count.of(extent.get("count").intValue());
    }

    private static Duration toDuration(JsonNode extent) {
        return Duration.of(extent.get("ms").intValue());
    }

    /** Null: there is no such row. */
    private String getRowName(int index) {
        JsonNode row = description.get("rows").get(index);
        return row == null ? null : row.get("input").textValue() + index;
    }

    private void recordWindow(TupleWindow window) {
        windows.add(Json.createObject(
            "rows", listNames(window.get()), "fresh", listNames(window.getNew()), "expired", listNames(window.getExpired()),
            "start", window.getStartTimestamp(), "end", window.getEndTimestamp()));
    }

    private static List<String> listNames(List<Tuple> tuples) {
        return new ArrayList<>(tuples.stream().map(tuple -> tuple.getString(0)).toList());
    }

    private static WindowsInterpreter findRun(String name) {
        return Interpreter.find(name);
    }

    private static final class RowSpout extends BaseRichSpout {
        private final String name;
        private final List<String> inputs;
        private final boolean byStream;
        private transient SpoutOutputCollector collector;
        private int next = 0;

        RowSpout(String name, List<String> inputs, boolean byStream) {
            this.name = name;
            this.inputs = inputs;
            this.byStream = byStream;
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            for (String input : inputs) declarer.declareStream(getStream(input), new Fields("name", "time", "key", "nested", input));
        }

        @Override
        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
        }

        @Override
        public void nextTuple() {
            WindowsInterpreter run = findRun(name);
            JsonNode rows = run.description.get("rows");
            for (; next < rows.size(); next++) {
                JsonNode row = rows.get(next);
                if (inputs.contains(row.get("input").textValue())) emit(row, run.getRowName(next));
                // This is the turn of another spout, until the bolt has its row.
                else if (run.executedRows.get() <= next) return;
            }
            if (next++ == rows.size()) collector.emit(getStream(inputs.get(0)), new Values(END, null, null, null, null), END);
        }

        @Override
        public void ack(Object row) {
            if (row.equals(END)) findRun(name).openSpouts.decrementAndGet();
            else findRun(name).acked.add(row);
        }

        @Override
        public void fail(Object row) {
            findRun(name).failed.add(row);
        }

        private void emit(JsonNode row, String rowName) {
            Object key = Json.decode(row.get("key"));
            Object nested = row.path("isFlat").asBoolean() ? null : Collections.singletonMap("id", key);
            Values values = new Values(rowName, row.get("time").longValue(), key, nested, rowName);
            collector.emit(getStream(row.get("input").textValue()), values, rowName);
        }

        private String getStream(String input) {
            return byStream ? input : "default";
        }
    }

    /** Storm's own executor of windowed bolts. Only the moments at which its watermark's timer fires come from here. */
    private static final class PausedExecutor extends WindowedBoltExecutor {
        private final String name;
        private transient OutputCollector collector;
        private long elapsedMs = 0;

        PausedExecutor(String name, BaseWindowedBolt bolt) {
            super(bolt);
            this.name = name;
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            super.declareOutputFields(declarer);
            declarer.declareStream(END, new Fields());
        }

        @Override
        public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
            super.prepare(conf, context, collector);
            this.collector = collector;
        }

        @Override
        public void execute(Tuple tuple) {
            if (tuple.getString(0).equals(END)) {
                collector.emit(END, tuple, new Values());
                collector.ack(tuple);
                return;
            }
            WindowsInterpreter run = findRun(name);
            super.execute(tuple);
            if (run.description.get("rows").get(run.executedRows.get()).get("pause").booleanValue()) passInterval();
            run.executedRows.incrementAndGet();
        }

        private void passInterval() {
            elapsedMs += INTERVAL_MS;
            Runnable watermarks = (Runnable) readField(WindowedBoltExecutor.class, this, "waterMarkEventGenerator");
            if (watermarks != null && elapsedMs % (int) readField(watermarks.getClass(), watermarks, "interval") == 0) watermarks.run();
        }

        private static Object readField(Class<?> type, Object object, String fieldName) {
            try {
                Field field = type.getDeclaredField(fieldName);
                field.setAccessible(true);
                return field.get(object);
            } catch (ReflectiveOperationException changed) {
                throw new IllegalStateException("this Storm keeps its watermarks elsewhere", changed);
            }
        }
    }

    private static final class NamesBolt extends BaseWindowedBolt {
        private final String name;
        private transient OutputCollector collector;

        NamesBolt(String name) {
            this.name = name;
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("names"));
        }

        @Override
        public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
            this.collector = collector;
        }

        @Override
        public void execute(TupleWindow window) {
            findRun(name).recordWindow(window);
            collector.emit(List.of(listNames(window.get())));
        }
    }

    private static final class SeenJoinBolt extends JoinBolt {
        private final String name;

        SeenJoinBolt(String name, Selector selector, String field) {
            super(selector, "a", field);
            this.name = name;
        }

        @Override
        public void execute(TupleWindow window) {
            findRun(name).recordWindow(window);
            super.execute(window);
        }
    }

    private static final class Sink extends BaseRichBolt {
        private final String name;
        private transient OutputCollector collector;

        Sink(String name) {
            this.name = name;
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {}

        @Override
        public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
            this.collector = collector;
        }

        @Override
        public void execute(Tuple tuple) {
            WindowsInterpreter run = findRun(name);
            String stream = tuple.getSourceStreamId();
            boolean isResult = !stream.equals(END) && !stream.equals("late");
            if (stream.equals("late")) {
                Tuple row = (Tuple) tuple.getValueByField("late_tuple");
                run.late.add(Json.createObject("row", row.getString(0), "isTuple", true));
            }
            if (isResult) {
                run.results.add(Json.encode(tuple.getValues()));
                run.fields = tuple.getFields().toList();
            }
            String failedName = run.getRowName(run.description.get("failedRow").asInt(-1));
            if (isResult && failedName != null && holds(tuple.getValues(), failedName)) collector.fail(tuple);
            else collector.ack(tuple);
        }

        private static boolean holds(List<Object> values, String rowName) {
            return values.stream().anyMatch(value -> value instanceof List<?> list ? list.contains(rowName) : rowName.equals(value));
        }
    }
}
