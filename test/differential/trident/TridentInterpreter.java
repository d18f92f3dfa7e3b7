import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.storm.Config;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.topology.base.BaseWindowedBolt.Duration;
import org.apache.storm.trident.JoinType;
import org.apache.storm.trident.Stream;
import org.apache.storm.trident.TridentState;
import org.apache.storm.trident.TridentTopology;
import org.apache.storm.trident.fluent.ChainedFullAggregatorDeclarer;
import org.apache.storm.trident.fluent.GroupedStream;
import org.apache.storm.trident.operation.Aggregator;
import org.apache.storm.trident.operation.CombinerAggregator;
import org.apache.storm.trident.operation.ReducerAggregator;
import org.apache.storm.trident.operation.builtin.FilterNull;
import org.apache.storm.trident.operation.builtin.MapGet;
import org.apache.storm.trident.operation.builtin.Max;
import org.apache.storm.trident.operation.builtin.Min;
import org.apache.storm.trident.operation.builtin.SnapshotGet;
import org.apache.storm.trident.state.QueryFunction;
import org.apache.storm.trident.state.StateFactory;
import org.apache.storm.trident.windowing.InMemoryWindowsStoreFactory;
import org.apache.storm.tuple.Fields;

/** Runs a description of description.ts on Apache Storm, as interpreter.ts does on storm-lab. It is over when each spout's last batch has succeeded. */
@SuppressWarnings({"rawtypes", "unchecked"})
public class TridentInterpreter extends Interpreter {
    /** How many tuples have come to the failure. */
    final AtomicInteger passed = new AtomicInteger();

    private final TridentTopology topology = new TridentTopology();
    private final List<Stream> streams = new ArrayList<>();
    private final Map<Integer, TridentState> states = new HashMap<>();
    private final Map<String, Object> outputs = new TreeMap<>();
    /** The spouts with batches left, and the windows by time without a result. */
    private final Set<Integer> unfinished = new HashSet<>();
    private final Set<Integer> windowsByTime = new HashSet<>();

    @Override
    protected StormTopology build(Config conf) {
        conf.setMaxSpoutPending(description.get("pending").intValue());
        conf.put(Config.TOPOLOGY_TRIDENT_BATCH_EMIT_INTERVAL_MILLIS, 1);
        // A busy machine must not cause a replay.
        conf.put(Config.TOPOLOGY_ENABLE_MESSAGE_TIMEOUTS, false);
        conf.setMessageTimeoutSecs(3600);
        for (JsonNode operation : description.get("operations")) {
            int index = streams.size();
            Stream stream = add(operation, index);
            if (operation.has("hint")) stream.parallelismHint(operation.get("hint").intValue());
            String type = getText(operation, "type");
            boolean isProbed = type.equals("spout") ? operation.path("isFixed").booleanValue() : !type.equals("repartition");
            if (isProbed) stream.partitionAggregate(stream.getOutputFields(), new TridentFunctions.Probe(name, index), new Fields());
            streams.add(stream);
        }
        return topology.build();
    }

    @Override
    protected synchronized boolean isOver() {
        return unfinished.isEmpty();
    }

    @Override
    protected Object getResult() {
        return outputs.values();
    }

    /** A window by time needs batches until its time is over. */
    synchronized boolean hasBatch(long txid) {
        return txid <= description.get("batches").intValue() || windowsByTime.stream().anyMatch(unfinished::contains);
    }

    synchronized void recordSuccess(int spout, long txid) {
        if (txid >= description.get("batches").intValue()) unfinished.remove(spout);
    }

    synchronized void recordOutput(int operation, long txid, int partition, List<List<Object>> rows) {
        if (txid > description.get("batches").intValue() && rows.isEmpty()) return;
        if (windowsByTime.contains(operation) && !rows.isEmpty()) unfinished.remove(operation);
        Object output = Json.createObject("operation", operation, "txid", txid, "partition", partition, "rows", Json.encode(rows));
        outputs.put(operation + " " + txid + " " + partition, output);
    }

    private Stream add(JsonNode operation, int index) {
        Stream input = operation.has("input") ? getStream(operation.get("input")) : null;
        return switch (getText(operation, "type")) {
            case "spout" -> addSpout(operation, index);
            case "each" -> input.each(getFields(operation, "field"), new TridentFunctions.Numbers(), getFields(operation, "output"));
            case "filter" -> input.each(getFields(operation, "field"),
                getText(operation, "keeps").equals("odd") ? new TridentFunctions.Odd() : new FilterNull());
            case "map" -> input.map(new TridentFunctions.Reverse(), getFields(operation, "outputs"));
            case "flatMap" -> input.flatMap(new TridentFunctions.Copies());
            case "project" -> input.project(getFields(operation, "fields"));
            case "failure" -> input.peek(new TridentFunctions.Failure(name, operation.get("at").intValue()));
            case "repartition" -> repartition(input, operation);
            case "aggregate" -> aggregate(input, operation);
            case "partitionAggregate" -> aggregatePartitions(input, operation.get("aggregation"));
            case "minBy", "maxBy" -> keepExtreme(input, operation);
            case "merge" -> merge(operation);
            case "join" -> join(operation);
            case "persistentAggregate" -> persist(input, operation, index);
            case "partitionPersist" -> input.partitionPersist(new TridentStates.CountingFactory(), new Fields(),
                new TridentStates.CountingUpdater(), getFields(operation, "outputs")).newValuesStream();
            case "stateQuery" -> query(input, operation);
            case "window" -> addWindow(input, operation, index);
            default -> throw new AssertionError(operation);
        };
    }

    private Stream addSpout(JsonNode spout, int index) {
        unfinished.add(index);
        // ZooKeeper keeps a stream's position under its id, and all runs share one ZooKeeper.
        String id = name + "s" + index;
        if (spout.path("isFixed").booleanValue()) return topology.newStream(id, new TridentSpouts.Fixed(name, index, spout));
        return topology.newStream(id, new TridentSpouts.Scripted(name, index, spout));
    }

    private static Stream repartition(Stream input, JsonNode operation) {
        if (operation.get("by").isArray()) return input.partitionBy(getFields(operation, "by"));
        return switch (getText(operation, "by")) {
            case "shuffle" -> input.shuffle();
            case "localOrShuffle" -> input.localOrShuffle();
            case "broadcast" -> input.broadcast();
            case "global" -> input.global();
            case "batchGlobal" -> input.batchGlobal();
            case "custom" -> input.partition(new TridentFunctions.WeightGrouping());
            default -> throw new AssertionError(operation);
        };
    }

    private static Stream aggregate(Stream input, JsonNode operation) {
        ChainedFullAggregatorDeclarer chain =
            operation.has("groupBy") ? input.groupBy(getFields(operation, "groupBy")).chainedAgg() : input.chainedAgg();
        for (JsonNode aggregation : operation.get("aggregations")) {
            Fields field = getFields(aggregation, "field");
            Fields output = getFields(aggregation, "output");
            Object aggregator = createAggregator(aggregation);
            if (aggregator instanceof CombinerAggregator combiner) chain = chain.aggregate(field, combiner, output);
            else if (aggregator instanceof ReducerAggregator reducer) chain = chain.aggregate(field, reducer, output);
            else chain = chain.aggregate(field, (Aggregator) aggregator, output);
        }
        return chain.chainEnd();
    }

    private static Stream aggregatePartitions(Stream input, JsonNode aggregation) {
        Fields field = getFields(aggregation, "field");
        Fields output = getFields(aggregation, "output");
        Object aggregator = createAggregator(aggregation);
        if (aggregator instanceof CombinerAggregator combiner) return input.partitionAggregate(field, combiner, output);
        if (aggregator instanceof ReducerAggregator reducer) return input.partitionAggregate(field, reducer, output);
        return input.partitionAggregate(field, (Aggregator) aggregator, output);
    }

    private static Stream keepExtreme(Stream input, JsonNode operation) {
        String field = getText(operation, "field");
        boolean isMin = getText(operation, "type").equals("minBy");
        if (!operation.get("isGuarded").booleanValue()) return isMin ? input.minBy(field) : input.maxBy(field);
        Aggregator guarded = new TridentFunctions.WithoutNull<>(isMin ? new Min(field) : new Max(field));
        return input.partitionAggregate(input.getOutputFields(), guarded, input.getOutputFields());
    }

    private Stream merge(JsonNode operation) {
        List<Stream> inputs = new ArrayList<>();
        for (JsonNode input : operation.get("inputs")) inputs.add(getStream(input));
        return topology.merge(inputs);
    }

    private Stream join(JsonNode operation) {
        List<Stream> inputs = new ArrayList<>();
        List<Fields> keys = new ArrayList<>();
        List<JoinType> types = new ArrayList<>();
        for (JsonNode side : operation.get("sides")) {
            inputs.add(getStream(side.get("input")));
            keys.add(getFields(side, "key"));
            types.add(side.get("isOuter").booleanValue() ? JoinType.OUTER : JoinType.INNER);
        }
        return topology.join(inputs, keys, getFields(operation, "outputs"), types);
    }

    private Stream persist(Stream input, JsonNode operation, int index) {
        StateFactory factory = TridentStates.createFactory(getText(operation, "guarantee"));
        JsonNode aggregation = operation.get("aggregation");
        Fields field = getFields(aggregation, "field");
        Fields output = getFields(aggregation, "output");
        Object aggregator = createAggregator(aggregation);
        TridentState state;
        if (operation.has("groupBy")) {
            GroupedStream groups = input.groupBy(getFields(operation, "groupBy"));
            if (aggregator instanceof CombinerAggregator combiner) state = groups.persistentAggregate(factory, field, combiner, output);
            else state = groups.persistentAggregate(factory, field, (ReducerAggregator) aggregator, output);
        } else if (aggregator instanceof CombinerAggregator combiner) state = input.persistentAggregate(factory, field, combiner, output);
        else state = input.persistentAggregate(factory, field, (ReducerAggregator) aggregator, output);
        states.put(index, state);
        return state.newValuesStream();
    }

    private Stream query(Stream input, JsonNode operation) {
        TridentState state = states.get(operation.get("state").intValue());
        Fields key = getFields(operation, "key");
        Fields output = getFields(operation, "output");
        QueryFunction function = key.size() == 0 ? new SnapshotGet() : new MapGet();
        if (operation.get("isGrouped").booleanValue()) return input.groupBy(key).stateQuery(state, key, function, output);
        return input.stateQuery(state, key, function, output);
    }

    private Stream addWindow(Stream input, JsonNode operation, int index) {
        JsonNode aggregation = operation.get("aggregation");
        Fields field = getFields(aggregation, "field");
        Fields output = getFields(aggregation, "output");
        Aggregator aggregator = (Aggregator) createAggregator(aggregation);
        int length = operation.get("length").intValue();
        int slide = operation.get("slide").intValue();
        InMemoryWindowsStoreFactory store = new InMemoryWindowsStoreFactory();
        if (!operation.path("isByTime").booleanValue()) return input.slidingWindow(length, slide, store, field, aggregator, output);
        windowsByTime.add(index);
        unfinished.add(index);
        return input.slidingWindow(Duration.of(length), Duration.of(slide), store, field, aggregator, output);
    }

    private Stream getStream(JsonNode index) {
        return streams.get(index.intValue());
    }

    private static Object createAggregator(JsonNode aggregation) {
        return TridentFunctions.createAggregator(getText(aggregation, "kind"));
    }

    private static String getText(JsonNode node, String property) {
        return node.get(property).textValue();
    }

    /** The property is one name or a list of names. */
    static Fields getFields(JsonNode node, String property) {
        JsonNode names = node.get(property);
        return names.isArray() ? new Fields(Json.readStrings(names)) : new Fields(names.textValue());
    }
}
