/*
 * A topology that acks fast enough for batches, in every way that Storm allows. It compiles for Storm 1 and Storm 2.
 * Arguments: NAME FOLDER. Each new word in FOLDER/round starts a round, whose outcome goes into a file of that name.
 */
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.coordination.BatchOutputCollector;
import org.apache.storm.drpc.LinearDRPCTopologyBuilder;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.trident.TridentState;
import org.apache.storm.trident.TridentTopology;
import org.apache.storm.trident.operation.builtin.*;
import org.apache.storm.trident.testing.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.Utils;
import org.apache.storm.windowing.TupleWindow;

class BusyAcks {
    static final int MESSAGES = 16_000;

    /** What the first bolt does with a message's first attempt. Each kind has an eighth of the messages. */
    enum Kind { FAIL, FAIL_THEN_ACK, ACK_TWICE, RESET, PASS, PASS_2, PASS_3, PASS_4 }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("rounds", new Rounds(args[1])).setMaxSpoutPending(1000);
        builder.setBolt("judge", new Judge(), 2).setNumTasks(4).fieldsGrouping("rounds", new Fields("id"));
        builder.setBolt("pair", new Pair()).shuffleGrouping("judge");
        builder.setBolt("window", new Window().withTumblingWindow(new BaseWindowedBolt.Count(100))).shuffleGrouping("pair");
        builder.setBolt("later", new Later(), 2).allGrouping("window");
        StormTopology topology = builder.createTopology();
        for (StormTopology part : Arrays.asList(buildFunction(args[0]), buildTrident(args[0]))) {
            part.get_spouts().forEach(topology::put_to_spouts);
            part.get_bolts().forEach(topology::put_to_bolts);
        }
        Config conf = new Config();
        conf.setNumWorkers(2);
        conf.setMessageTimeoutSecs(600);
        conf.setStatsSampleRate(1);
        StormSubmitter.submitTopology(args[0], conf, topology);
    }

    /** Adds up the numbers from 1 to its argument, with one anchored tuple for each. */
    static StormTopology buildFunction(String name) {
        LinearDRPCTopologyBuilder builder = new LinearDRPCTopologyBuilder(name + "-sum");
        builder.addBolt(new Numbers());
        builder.addBolt(new Total()).fieldsGrouping(new Fields("request"));
        return builder.createRemoteTopology();
    }

    /** Counts the 2,000 words of a spout, in batches. The function returns the count of its argument. */
    @SuppressWarnings("unchecked")
    static StormTopology buildTrident(String name) {
        List<Object>[] words = new List[2000];
        Arrays.setAll(words, index -> new Values("w" + index % 4));
        TridentTopology trident = new TridentTopology();
        TridentState counts = trident.newStream("words", new FixedBatchSpout(new Fields("word"), 500, words))
                .groupBy(new Fields("word"))
                .persistentAggregate(new MemoryMapState.Factory(), new Count(), new Fields("count"));
        trident.newDRPCStream(name + "-count").stateQuery(counts, new Fields("args"), new MapGet(), new Fields("count"));
        return trident.build();
    }
}

class Rounds extends BaseRichSpout {
    /** A round waits for this many acked probes in a row, since a new connection may lose tuples. */
    private static final int PROBES = 30;

    private final String folder;
    private final ArrayDeque<Integer> replays = new ArrayDeque<>();
    private final Map<String, Integer> events = new TreeMap<>();
    private final Set<String> ackedProbes = new HashSet<>();
    private final BitSet acked = new BitSet();
    private transient SpoutOutputCollector collector;
    private String round;
    private int next, probes, firstProbe;

    Rounds(String folder) {
        this.folder = folder;
    }

    public void open(Map conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    public void nextTuple() {
        try {
            if (round == null) awaitRound();
            else if (next == 0 && !isConnected()) probe();
            else if (!replays.isEmpty()) emit(replays.remove(), false);
            else if (next < BusyAcks.MESSAGES) emit(next++, true);
            else if (acked.cardinality() == BusyAcks.MESSAGES) endRound();
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    private void awaitRound() throws IOException {
        Utils.sleep(50);
        String name = new String(Files.readAllBytes(Paths.get(folder, "round")));
        if (name.isEmpty() || Files.exists(Paths.get(folder, name))) return;
        round = name;
        firstProbe = probes;
    }

    /** Probes stay in flight for a while, so the row may end anywhere. */
    private boolean isConnected() {
        int row = 0;
        for (int probe = firstProbe; probe < probes && row < PROBES; probe++) row = ackedProbes.contains("" + probe) ? row + 1 : 0;
        return row == PROBES;
    }

    private void probe() {
        Utils.sleep(50);
        collector.emit(new Values(probes, "PROBE"), "" + probes++);
    }

    private void emit(int id, boolean isFirst) {
        BusyAcks.Kind kind = isFirst ? getKind(id) : BusyAcks.Kind.PASS;
        // With Storm's own acker, these two mistakes start a race with the spout's init.
        if (round.startsWith("careful") && kind == BusyAcks.Kind.FAIL_THEN_ACK) kind = BusyAcks.Kind.FAIL;
        boolean acksOnce = round.startsWith("careful") && kind == BusyAcks.Kind.ACK_TWICE;
        collector.emit(new Values(id, acksOnce ? "PROBE" : kind.name()), id);
    }

    private void endRound() throws IOException {
        Files.move(Files.write(Paths.get(folder, ".new"), events.toString().getBytes()), Paths.get(folder, round));
        round = null;
        next = 0;
        acked.clear();
        events.clear();
    }

    public void ack(Object id) {
        if (id instanceof String) {
            ackedProbes.add((String) id);
            return;
        }
        events.merge("acked", 1, Integer::sum);
        acked.set((Integer) id);
    }

    public void fail(Object id) {
        if (id instanceof String) return;
        events.merge("failed " + getKind((Integer) id), 1, Integer::sum);
        replays.add((Integer) id);
    }

    private static BusyAcks.Kind getKind(int id) {
        // Runs of one kind let batches fill up between the fails, which are sent at once.
        return BusyAcks.Kind.values()[id / 50 % 8];
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("id", "kind"));
    }
}

abstract class Step extends BaseRichBolt {
    transient OutputCollector collector;

    public void prepare(Map conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("value"));
    }
}

class Judge extends Step {
    public void execute(Tuple tuple) {
        String kind = tuple.getString(1);
        if (kind.equals("RESET")) collector.resetTimeout(tuple);
        if (kind.equals("RESET") || kind.startsWith("PASS")) collector.emit(tuple, new Values(tuple.getValue(0)));
        if (kind.startsWith("FAIL")) collector.fail(tuple);
        if (kind.equals("ACK_TWICE")) collector.ack(tuple);
        if (!kind.equals("FAIL")) collector.ack(tuple);
    }
}

class Pair extends Step {
    private transient Tuple first;

    public void execute(Tuple tuple) {
        if (first == null) {
            first = tuple;
            return;
        }
        // Kryo refuses any class that is not registered, such as a replacement for Storm's HashMap.
        collector.emit(Arrays.asList(first, tuple), new Values(first.getMessageId().getAnchorsToIds()));
        collector.ack(first);
        collector.ack(tuple);
        first = null;
    }
}

class Window extends BaseWindowedBolt {
    private transient OutputCollector collector;

    public void prepare(Map conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    public void execute(TupleWindow window) {
        collector.emit(new Values(window.get().get(0).getValue(0)));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("value"));
    }
}

/** Acks every other tuple from its own thread. */
class Later extends Step {
    private transient ExecutorService thread;
    private int count;

    public void execute(Tuple tuple) {
        if (thread == null) thread = Executors.newSingleThreadExecutor();
        if (count++ % 2 == 0) thread.execute(() -> collector.ack(tuple));
        else collector.ack(tuple);
    }
}

class Numbers extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        for (int number = Integer.parseInt(tuple.getString(1)); number > 0; number--) collector.emit(new Values(tuple.getValue(0), number));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("request", "number"));
    }
}

class Total extends BaseBatchBolt<Object> {
    private transient BatchOutputCollector collector;
    private transient Object request;
    private long total;

    public void prepare(Map conf, TopologyContext context, BatchOutputCollector collector, Object request) {
        this.collector = collector;
        this.request = request;
    }

    public void execute(Tuple tuple) {
        total += tuple.getInteger(1);
    }

    public void finishBatch() {
        collector.emit(new Values(request, "" + total));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("request", "total"));
    }
}
