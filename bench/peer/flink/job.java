/* The word count for Flink, with its JobManager and TaskManager in this process. The arguments are pairs of a key and its value: Flink's
 * own settings, and those of the benchmark, which begin with "peer.". ../flink.ts gives them. */
import java.util.Map;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFlatMapFunction;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.util.Collector;

class PeerJob {
    public static void main(String[] args) {
        Configuration conf = new Configuration();
        for (int i = 0; i < args.length; i += 2) conf.setString(args[i], args[i + 1]);
        // A benchmark that is killed must not leave this process behind.
        var parentExit = ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        try {
            run(conf);
        } catch (Exception e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        // The benchmark takes the end of this process for a crash, so it stays after the job has finished.
        parentExit.join();
    }

    private static void run(Configuration conf) throws Exception {
        Map<String, String> settings = conf.toMap();
        String folder = settings.get("peer.folder");
        boolean needsCheckpoint = settings.containsKey("execution.checkpointing.interval");
        StreamExecutionEnvironment env = StreamExecutionEnvironment.createLocalEnvironment(conf);
        DataStream<String> words = env.fromSource(new RowSource(folder), WatermarkStrategy.noWatermarks(), "rows")
                .flatMap(new SplitFunction(settings.get("peer.shape")));
        if (settings.containsKey("peer.combiner.words")) {
            Combiner combiner = new Combiner(Integer.parseInt(settings.get("peer.combiner.words")));
            words.transform("combine", Types.TUPLE(Types.STRING, Types.LONG), combiner)
                    .keyBy(sum -> sum.f0, Types.STRING)
                    .transform("count", Types.VOID, new SumCounter(folder, needsCheckpoint));
        } else {
            words.keyBy(word -> word, Types.STRING).transform("count", Types.VOID, new WordCounter(folder, needsCheckpoint));
        }
        env.execute(settings.get("peer.name"));
    }
}

/** Emits the words of the sentence that a row's number stands for. */
class SplitFunction extends RichFlatMapFunction<Long, String> {
    private final String shape;
    private transient String[] sentences;

    SplitFunction(String shape) {
        this.shape = shape;
    }

    @Override
    public void open(OpenContext context) {
        sentences = shape.equals("distinct") ? Sentences.distinct() : Sentences.FIVE;
    }

    @Override
    public void flatMap(Long row, Collector<String> collector) {
        for (String word : sentences[(int) (row % sentences.length)].split(" ")) collector.collect(word);
    }
}
