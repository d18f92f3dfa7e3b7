/*
 * The six queries of ../windows/query.ts on Flink's DataStream API, with incremental aggregates.
 * It prints the result as JSON.
 */
import java.io.Serializable;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.flink.api.common.functions.JoinFunction;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.ReduceFunction;
import org.apache.flink.api.common.state.*;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.functions.KeySelector;
import org.apache.flink.api.java.tuple.*;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.co.KeyedCoProcessFunction;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.apache.flink.streaming.api.functions.windowing.WindowFunction;
import org.apache.flink.streaming.api.windowing.assigners.*;
import org.apache.flink.streaming.api.windowing.windows.TimeWindow;
import org.apache.flink.util.Collector;

/** `startMs` is 0 if the query has none. `isTuned` adds a combiner before each shuffle. */
record Query(String name, int events, Duration length, Duration slide, long startMs, boolean isTuned) implements Serializable {
    static Query read(Configuration conf) {
        return new Query(conf.getString("peer.query.name", null), (int) readNumber(conf, "events"),
            Duration.ofMillis(readNumber(conf, "lengthMs")), Duration.ofMillis(readNumber(conf, "slideMs")), readNumber(conf, "startMs"),
            Boolean.parseBoolean(conf.getString("peer.tuned", "")));
    }

    private static long readNumber(Configuration conf, String key) {
        return Long.parseLong(conf.getString("peer.query." + key, "0"));
    }
}

final class WindowJob {
    private static final AtomicLong ROWS = new AtomicLong(), CHECKSUM = new AtomicLong(), TIMED_ROWS = new AtomicLong(), WAIT_MS = new AtomicLong();
    private static final TypeInformation<Tuple2<Integer, Integer>> TWO = Types.TUPLE(Types.INT, Types.INT);
    private static final TypeInformation<Tuple3<Integer, Integer, Integer>> THREE = Types.TUPLE(Types.INT, Types.INT, Types.INT);

    static void run(Configuration conf) throws Exception {
        Query query = Query.read(conf);
        StreamExecutionEnvironment env = StreamExecutionEnvironment.createLocalEnvironment(conf);
        DataStream<Long> checksums = switch (query.name()) {
            case "yahoo" -> countViews(WindowSources.addAds(env, query), query);
            case "q3" -> joinLocalItems(WindowSources.addNexmark(env, query));
            case "q5" -> findHotItems(addBids(env, query), query);
            case "q7" -> findHighestBids(addBids(env, query), query);
            case "q8" -> joinNewSellers(WindowSources.addNexmark(env, query), query);
            default -> listSessions(addBids(env, query), query);
        };
        checksums.map(checksum -> ROWS.incrementAndGet() + CHECKSUM.addAndGet(checksum)).sinkTo(new DiscardingSink<>());
        env.execute(query.name());
        System.out.printf(Locale.ROOT,
            "{\"rows\":%d,\"checksum\":%d,\"timedRows\":%d,\"waitMs\":%d,\"secondHalfCpuSeconds\":%.2f,\"compilerSeconds\":%.2f}%n",
            ROWS.get(), CHECKSUM.get(), TIMED_ROWS.get(), WAIT_MS.get(),
            WindowSources.getSecondHalfCpuSeconds(), WindowSources.getSecondHalfCompilerSeconds());
    }

    private static DataStream<Events.Nexmark> addBids(StreamExecutionEnvironment env, Query query) {
        return WindowSources.addNexmark(env, query).filter(event -> event.kind == Events.BID);
    }

    private static DataStream<Long> countViews(DataStream<Events.Ad> events, Query query) {
        DataStream<Tuple2<String, Long>> views = events.filter(event -> event.eventType.equals("view"))
            .map(event -> Tuple2.of(Events.CAMPAIGN_OF_AD.get(event.ad), 1L), Types.TUPLE(Types.STRING, Types.LONG));
        ReduceFunction<Tuple2<String, Long>> add = (a, b) -> Tuple2.of(a.f0, a.f1 + b.f1);
        return combine(query, views, query.length(), view -> view.f0, add)
            .keyBy(view -> view.f0, Types.STRING).window(TumblingEventTimeWindows.of(query.length()))
            .reduce(add, WindowJob.<Tuple2<String, Long>, String, Long>finish((sum, window) -> {
                recordWait(query, window.getEnd());
                return Events.computeChecksum(sum.f0, window.getEnd(), sum.f1);
            }), Types.LONG);
    }

    private static DataStream<Long> joinLocalItems(DataStream<Events.Nexmark> events) {
        TypeInformation<Tuple4<Integer, String, String, String>> type = Types.TUPLE(Types.INT, Types.STRING, Types.STRING, Types.STRING);
        var persons = events.filter(e -> e.kind == Events.PERSON && (e.state.equals("OR") || e.state.equals("ID") || e.state.equals("CA")))
            .map(e -> Tuple4.of(e.id, e.name, e.city, e.state), type).keyBy(person -> person.f0, Types.INT);
        var auctions = events.filter(e -> e.kind == Events.AUCTION && e.category == 10)
            .map(e -> Tuple2.of(e.person, e.id), TWO).keyBy(auction -> auction.f0, Types.INT);
        return persons.connect(auctions).process(new KeyedCoProcessFunction<Integer, Tuple4<Integer, String, String, String>, Tuple2<Integer, Integer>, Long>() {
            private transient ValueState<Tuple4<Integer, String, String, String>> seller;
            private transient ListState<Integer> waiting;

            public void open(OpenContext context) {
                seller = getRuntimeContext().getState(new ValueStateDescriptor<>("seller", type));
                waiting = getRuntimeContext().getListState(new ListStateDescriptor<>("waiting", Types.INT));
            }

            public void processElement1(Tuple4<Integer, String, String, String> person, Context context, Collector<Long> out) throws Exception {
                seller.update(person.copy());
                for (int auction : waiting.get()) out.collect(Events.computeChecksum(person.f1, person.f2, person.f3, auction));
                waiting.clear();
            }

            public void processElement2(Tuple2<Integer, Integer> auction, Context context, Collector<Long> out) throws Exception {
                var person = seller.value();
                if (person == null) waiting.add(auction.f1);
                else out.collect(Events.computeChecksum(person.f1, person.f2, person.f3, auction.f1));
            }
        }, Types.LONG);
    }

    private static DataStream<Long> findHotItems(DataStream<Events.Nexmark> bids, Query query) {
        ReduceFunction<Tuple2<Integer, Integer>> add = (a, b) -> Tuple2.of(a.f0, a.f1 + b.f1);
        DataStream<Tuple3<Integer, Integer, Integer>> counts = combine(query, bids.map(bid -> Tuple2.of(bid.id, 1), TWO), query.slide(), one -> one.f0, add)
            .keyBy(one -> one.f0, Types.INT).window(SlidingEventTimeWindows.of(query.length(), query.slide()))
            .reduce(add, WindowJob.<Tuple2<Integer, Integer>, Integer, Tuple3<Integer, Integer, Integer>>finish((sum, window) -> Tuple3.of(sum.f1, sum.f0, 0)), THREE);
        return combine(query, counts, query.slide(), each -> 0, WindowJob::chooseBetter).windowAll(TumblingEventTimeWindows.of(query.slide()))
            .reduce(WindowJob::chooseBetter, (TimeWindow window, Iterable<Tuple3<Integer, Integer, Integer>> best, Collector<Long> out) -> {
                for (var each : best) out.collect(Events.computeChecksum(window.getEnd(), each.f0, each.f1));
            }, Types.LONG);
    }

    /** Without a combiner, each task first finds the best bid of its own keys, so that not all bids go to one task. */
    private static DataStream<Long> findHighestBids(DataStream<Events.Nexmark> bids, Query query) {
        DataStream<Tuple3<Integer, Integer, Integer>> rows = bids.map(bid -> Tuple3.of(bid.amount, bid.id, bid.person), THREE);
        rows = query.isTuned() ? combine(query, rows, query.length(), each -> 0, WindowJob::chooseBetter)
            : rows.keyBy(bid -> bid.f0 % 61, Types.INT).window(TumblingEventTimeWindows.of(query.length())).reduce(WindowJob::chooseBetter);
        return rows.windowAll(TumblingEventTimeWindows.of(query.length()))
            .reduce(WindowJob::chooseBetter, (TimeWindow window, Iterable<Tuple3<Integer, Integer, Integer>> best, Collector<Long> out) -> {
                for (var each : best) out.collect(Events.computeChecksum(window.getEnd(), each.f0, each.f1, each.f2));
            }, Types.LONG);
    }

    private static DataStream<Long> joinNewSellers(DataStream<Events.Nexmark> events, Query query) {
        DataStream<Tuple2<Integer, String>> persons =
            events.filter(e -> e.kind == Events.PERSON).map(e -> Tuple2.of(e.id, e.name), Types.TUPLE(Types.INT, Types.STRING));
        DataStream<Tuple2<Integer, Integer>> auctions = events.filter(e -> e.kind == Events.AUCTION).map(e -> Tuple2.of(e.person, e.amount), TWO);
        JoinFunction<Tuple2<Integer, String>, Tuple2<Integer, Integer>, Long> join = (person, auction) -> Events.computeChecksum(person.f0, person.f1, auction.f1);
        return persons.join(auctions).where(person -> person.f0, Types.INT).equalTo(auction -> auction.f0, Types.INT)
            .window(TumblingEventTimeWindows.of(query.length())).apply(join, Types.LONG);
    }

    private static DataStream<Long> listSessions(DataStream<Events.Nexmark> bids, Query query) {
        if (!query.isTuned())
            return bids.map(bid -> Tuple2.of(bid.person, 1), TWO).keyBy(one -> one.f0, Types.INT).window(EventTimeSessionWindows.withGap(query.length()))
                .reduce((a, b) -> Tuple2.of(a.f0, a.f1 + b.f1), WindowJob.<Tuple2<Integer, Integer>, Integer, Long>finish(
                    (sum, window) -> Events.computeChecksum(sum.f0, window.getStart(), window.getEnd(), sum.f1)), Types.LONG);
        DataStream<Tuple4<Integer, Integer, Long, Long>> spans =
            bids.map(bid -> Tuple4.of(bid.person, 1, bid.time, bid.time), Types.TUPLE(Types.INT, Types.INT, Types.LONG, Types.LONG));
        ReduceFunction<Tuple4<Integer, Integer, Long, Long>> add = (a, b) -> Tuple4.of(a.f0, a.f1 + b.f1, Math.min(a.f2, b.f2), Math.max(a.f3, b.f3));
        return combine(query, spans, query.length(), span -> span.f0, add).keyBy(span -> span.f0, Types.INT).window(new SpanSessions(query.length()))
            .reduce(add, WindowJob.<Tuple4<Integer, Integer, Long, Long>, Integer, Long>finish(
                (sum, window) -> Events.computeChecksum(sum.f0, window.getStart(), window.getEnd(), sum.f1)), Types.LONG);
    }

    /** The highest first number wins, and then the lowest ids. */
    private static Tuple3<Integer, Integer, Integer> chooseBetter(Tuple3<Integer, Integer, Integer> a, Tuple3<Integer, Integer, Integer> b) {
        int order = !a.f0.equals(b.f0) ? b.f0.compareTo(a.f0) : !a.f1.equals(b.f1) ? a.f1.compareTo(b.f1) : a.f2.compareTo(b.f2);
        return order <= 0 ? a : b;
    }

    /** `measureWaitMs` of ../windows/query.ts. */
    private static void recordWait(Query query, long endMs) {
        long dueMs = endMs + Events.LAG_MS - Events.DISORDER_MS - Events.BASE_MS;
        if (query.startMs() == 0 || dueMs < 3000 || dueMs > query.events() * 1000L / Events.AD_RATE - 1000) return;
        TIMED_ROWS.incrementAndGet();
        WAIT_MS.addAndGet(System.currentTimeMillis() - query.startMs() - dueMs);
    }

    private static <T> DataStream<T> combine(Query query, DataStream<T> stream, Duration slice, KeySelector<T, Object> key, ReduceFunction<T> add) {
        return query.isTuned() ? stream.transform("combine", stream.getType(), new SliceCombiner<>(slice.toMillis(), key, add)) : stream;
    }

    private interface Finisher<T, R> extends Serializable {
        R apply(T aggregate, TimeWindow window);
    }

    private static <T, K, R> WindowFunction<T, R, K, TimeWindow> finish(Finisher<T, R> finisher) {
        return (key, window, aggregates, out) -> out.collect(finisher.apply(aggregates.iterator().next(), window));
    }
}
