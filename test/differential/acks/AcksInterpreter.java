import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.storm.Config;
import org.apache.storm.generated.GlobalStreamId;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.grouping.CustomStreamGrouping;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.task.WorkerTopologyContext;
import org.apache.storm.topology.BoltDeclarer;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseRichBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;
import org.apache.storm.utils.Utils;

/**
 * Runs a description of description.ts on Apache Storm, as interpreter.ts does on storm-lab.
 *
 * <p>Components take turns under the run's lock. So the acker gets all messages of one execution before any about a child tuple, as it
 * does on a machine that is not busy. When no tuple is in flight any more, each spout emits a last tuple that nobody reads. The acker
 * answers in order, so that tuple's ack is the spout's last callback.
 */
public class AcksInterpreter extends Interpreter {
    private static final String LAST = "last";
    private static final Fields FIELDS = new Fields("id", "rows", "turn", "key");

    private final List<Object> callbacks = new ArrayList<>();
    private final List<Object> executions = new ArrayList<>();
    private final List<String> refusedEmits = new ArrayList<>();
    /** The rows that are not emitted, and the tuples that are not executed. */
    private int remaining;
    private int runningSpouts;

    @Override
    protected StormTopology build(Config conf) {
        conf.setNumAckers(description.get("ackers").intValue());
        conf.put(Config.TOPOLOGY_ENABLE_MESSAGE_TIMEOUTS, false);
        conf.setMessageTimeoutSecs(3600);
        TopologyBuilder builder = new TopologyBuilder();
        for (JsonNode spout : description.get("spouts")) {
            builder.setSpout("s" + runningSpouts++, new RowSpout(name, spout.get("rows")));
            remaining += spout.get("rows").size();
        }
        int number = 0;
        for (JsonNode bolt : description.get("bolts")) {
            BoltDeclarer declarer = builder.setBolt("b" + number++, new ScriptedBolt(name, bolt), bolt.get("tasks").intValue());
            for (JsonNode input : bolt.get("inputs")) subscribe(declarer, input);
        }
        return builder.createTopology();
    }

    @Override
    protected synchronized boolean isOver() {
        return runningSpouts == 0;
    }

    @Override
    protected Object getResult() {
        return Json.createObject("callbacks", callbacks, "executions", executions, "refusedEmits", refusedEmits);
    }

    /** Returns how many tasks get the tuple. */
    private int tryEmit(String id, Supplier<Integer> emit) {
        try {
            int tasks = emit.get();
            remaining += tasks;
            return tasks;
        } catch (IllegalArgumentException | NullPointerException refusal) {
            // Storm throws the second if no bolt reads the stream of an emitDirect.
            refusedEmits.add(id);
            return 0;
        }
    }

    private static void subscribe(BoltDeclarer declarer, JsonNode input) {
        String from = input.get("from").textValue();
        String stream = input.get("stream").textValue();
        JsonNode grouping = input.get("grouping");
        Fields fields = new Fields(Json.readStrings(grouping.path("fields")));
        switch (grouping.get("type").textValue()) {
            case "shuffle" -> declarer.shuffleGrouping(from, stream);
            case "none" -> declarer.noneGrouping(from, stream);
            case "local-or-shuffle" -> declarer.localOrShuffleGrouping(from, stream);
            case "all" -> declarer.allGrouping(from, stream);
            case "global" -> declarer.globalGrouping(from, stream);
            case "direct" -> declarer.directGrouping(from, stream);
            case "custom" -> declarer.customGrouping(from, stream, new TurnGrouping());
            case "fields" -> declarer.fieldsGrouping(from, stream, fields);
            case "partial-key" -> declarer.partialKeyGrouping(from, stream, fields);
            default -> throw new AssertionError(grouping);
        }
    }

    private static void declareStreams(OutputFieldsDeclarer declarer) {
        for (String stream : List.of("default", "side", "direct")) declarer.declareStream(stream, stream.equals("direct"), FIELDS);
    }

    private static int findTask(TopologyContext context, JsonNode direct) {
        return context.getComponentTasks(direct.get("bolt").textValue()).get(direct.get("index").intValue());
    }

    /** Unlike emit, emitDirect does not say whether a task gets the tuple. */
    private static int countDirectReaders(TopologyContext context, JsonNode target) {
        Map<String, ?> readers = context.getThisTargets().getOrDefault(target.get("stream").textValue(), Map.of());
        return readers.containsKey(target.get("direct").get("bolt").textValue()) ? 1 : 0;
    }

    private static class RowSpout extends BaseRichSpout {
        private final String name;
        private final JsonNode rows;
        private transient AcksInterpreter run;
        private transient TopologyContext context;
        private transient SpoutOutputCollector collector;
        private int turn;
        private boolean hasEmittedLast;

        RowSpout(String name, JsonNode rows) {
            this.name = name;
            this.rows = rows;
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declareStreams(declarer);
            declarer.declareStream(LAST, new Fields());
        }

        @Override
        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.run = find(name);
            this.context = context;
            this.collector = collector;
        }

        @Override
        public void nextTuple() {
            if (rows.path(turn).has("pauseMs")) Utils.sleep(rows.get(turn).get("pauseMs").longValue());
            synchronized (run) {
                if (turn < rows.size()) {
                    emit(rows.get(turn));
                    turn++;
                    run.remaining--;
                } else if (run.remaining == 0 && !hasEmittedLast) {
                    hasEmittedLast = true;
                    collector.emit(LAST, new Values(), LAST);
                }
            }
        }

        @Override
        public void ack(Object row) {
            synchronized (run) {
                if (LAST.equals(row)) run.runningSpouts--;
                else run.callbacks.add(Json.createObject("type", "ack", "row", row));
            }
        }

        @Override
        public void fail(Object row) {
            synchronized (run) {
                run.callbacks.add(Json.createObject("type", "fail", "row", row));
            }
        }

        private void emit(JsonNode row) {
            String id = context.getThisComponentId() + "." + turn;
            String stream = row.get("stream").textValue();
            String messageId = row.get("messageId").textValue().equals("given") ? id : null;
            Values values = new Values(id, messageId == null ? "" : id, (long) turn, Json.decode(row.get("key")));
            run.tryEmit(id, () -> {
                if (!row.has("direct")) return collector.emit(stream, values, messageId).size();
                collector.emitDirect(findTask(context, row.get("direct")), stream, values, messageId);
                return countDirectReaders(context, row);
            });
        }
    }

    private record Received(Tuple tuple, Map<String, Object> execution, List<String> history) {}

    private static class ScriptedBolt extends BaseRichBolt {
        private final String name;
        private final JsonNode scripts;
        private final long delayMs;
        private transient AcksInterpreter run;
        private transient TopologyContext context;
        private transient OutputCollector collector;
        private transient Received previous;

        ScriptedBolt(String name, JsonNode bolt) {
            this.name = name;
            this.scripts = bolt.get("scripts");
            this.delayMs = bolt.path("delayMs").longValue();
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declareStreams(declarer);
        }

        @Override
        public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
            this.run = find(name);
            this.context = context;
            this.collector = collector;
        }

        @Override
        public void execute(Tuple tuple) {
            if (delayMs > 0) Utils.sleep(delayMs);
            List<String> history = new ArrayList<>();
            Map<String, Object> execution = Json.createObject(
                "bolt", context.getThisComponentId(),
                "taskIndex", context.getThisTaskIndex(),
                "from", tuple.getSourceComponent(),
                "stream", tuple.getSourceStreamId(),
                "id", tuple.getString(0),
                "rows", tuple.getString(1),
                "key", Json.encode(tuple.getValue(3)),
                "roots", tuple.getMessageId().getAnchors().size(),
                "history", history,
                "isHeld", false);
            Received input = new Received(tuple, execution, history);
            synchronized (run) {
                run.executions.add(execution);
                int step = 0;
                for (JsonNode action : scripts.get((int) (tuple.getLong(2) % scripts.size()))) {
                    act(action, input, tuple.getString(0) + "/" + context.getThisComponentId() + "." + step++);
                }
                previous = input;
                run.remaining--;
            }
        }

        private void act(JsonNode action, Received input, String childId) {
            String type = action.get("type").textValue();
            List<String> names = type.equals("emit") ? Json.readStrings(action.get("anchors")) : List.of(action.get("subject").textValue());
            List<Received> subjects = new ArrayList<>();
            for (String subject : names) {
                if (subject.equals("input")) {
                    subjects.add(input);
                } else if (previous != null) {
                    subjects.add(previous);
                    previous.execution.put("isHeld", true);
                }
            }
            if (type.equals("emit") && run.tryEmit(childId, () -> emit(action, input, subjects, childId)) == 0) return;
            for (Received subject : subjects) {
                if (type.equals("ack")) collector.ack(subject.tuple);
                if (type.equals("fail")) collector.fail(subject.tuple);
                if (type.equals("reset-timeout")) collector.resetTimeout(subject.tuple);
                else subject.history.add(type);
            }
        }

        private int emit(JsonNode target, Received input, List<Received> anchors, String id) {
            TreeSet<String> rows = new TreeSet<>();
            for (Received anchor : anchors) rows.addAll(List.of(anchor.tuple.getString(1).split(" ")));
            rows.remove("");
            Values values = new Values(id, String.join(" ", rows), input.tuple.getValue(2), input.tuple.getValue(3));
            List<Tuple> tuples = anchors.stream().map(Received::tuple).toList();
            String stream = target.get("stream").textValue();
            if (!target.has("direct")) return collector.emit(stream, tuples, values).size();
            collector.emitDirect(findTask(context, target.get("direct")), stream, tuples, values);
            return countDirectReaders(context, target);
        }
    }

    private static class TurnGrouping implements CustomStreamGrouping {
        private List<Integer> tasks;

        @Override
        public void prepare(WorkerTopologyContext context, GlobalStreamId stream, List<Integer> tasks) {
            this.tasks = tasks;
        }

        @Override
        public List<Integer> chooseTasks(int taskId, List<Object> values) {
            int turn = ((Long) values.get(2)).intValue();
            return Collections.nCopies((turn + 1) % 3, tasks.get(turn % tasks.size()));
        }
    }
}
