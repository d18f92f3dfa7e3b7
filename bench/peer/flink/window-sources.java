/*
 * The events of a query as a stream of Flink.
 * It also measures the second half of the run.
 */
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

final class WindowSources {
    private static final int STEP = 1000, AHEAD_MAX = 100_000, TICKS_PER_SECOND = 100;
    private static final AtomicLong PROGRESS = new AtomicLong();
    private static volatile Ticks atHalf = new Ticks(0, 0), atEnd = atHalf;

    /** The processor time of this process, and the part of it that Java's compilers have taken. */
    private record Ticks(long all, long compilers) {}

    static DataStream<Events.Nexmark> addNexmark(StreamExecutionEnvironment env, Query query) {
        return env.fromSequence(0, query.events() - 1).map(number -> Events.createNexmark(toIndex(number, query)))
            .assignTimestampsAndWatermarks(WindowSources.<Events.Nexmark>createWatermarks().withTimestampAssigner((event, old) -> event.time));
    }

    static DataStream<Events.Ad> addAds(StreamExecutionEnvironment env, Query query) {
        var watermarks = WindowSources.<Events.Ad>createWatermarks().withTimestampAssigner((event, old) -> event.time);
        return env.fromSequence(0, query.events() - 1).map(number -> Events.createAd(toIndex(number, query), Events.AD_RATE))
            .assignTimestampsAndWatermarks(watermarks);
    }

    static double getSecondHalfCpuSeconds() {
        return (atEnd.all - atHalf.all) / (double) TICKS_PER_SECOND;
    }

    static double getSecondHalfCompilerSeconds() {
        return (atEnd.compilers - atHalf.compilers) / (double) TICKS_PER_SECOND;
    }

    static <T> WatermarkStrategy<T> createWatermarks() {
        return WatermarkStrategy.forBoundedOutOfOrderness(Duration.ofMillis(Events.LAG_MS));
    }

    /** Each of the two source tasks has one half of the numbers. They become every other block of events. */
    private static int toIndex(long number, Query query) throws IOException {
        int half = query.events() / 2, task = number < half ? 0 : 1, own = (int) number - task * half;
        int index = (own / Events.BLOCK_SIZE * 2 + task) * Events.BLOCK_SIZE + own % Events.BLOCK_SIZE;
        // A task that runs ahead would keep many windows open. This stands for Flink's alignment of watermarks.
        if (own % STEP == STEP - 1 && 2L * own - advance(query.events()) > AHEAD_MAX) LockSupport.parkNanos(3_000_000);
        if (query.startMs() != 0)
            while (System.currentTimeMillis() < query.startMs() + index * 1000L / Events.AD_RATE) LockSupport.parkNanos(500_000);
        return index;
    }

    /** Counts one step of a task. Returns the events of both tasks so far. */
    private static long advance(int events) throws IOException {
        long done = PROGRESS.addAndGet(STEP);
        if (done == events / 2) atHalf = readTicks();
        if (done == events) atEnd = readTicks();
        return done;
    }

    private static Ticks readTicks() throws IOException {
        long all = parseTicks(Files.readString(Path.of("/proc/self/stat")));
        long compilers = 0;
        for (File thread : new File("/proc/self/task").listFiles()) {
            try {
                String stat = Files.readString(thread.toPath().resolve("stat"));
                if (stat.contains("CompilerThre")) compilers += parseTicks(stat);
            } catch (IOException ended) {
                // ../flink.ts tells Java to keep its compiler threads, so it was another one.
            }
        }
        return new Ticks(all, compilers);
    }

    private static long parseTicks(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(") ") + 2).split(" ");
        return Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
    }
}
