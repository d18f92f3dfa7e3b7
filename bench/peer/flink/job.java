/*
 * The word count for Flink, with its JobManager and TaskManager in this process. The arguments are pairs of a key and
 * its value: Flink's own settings, and those of the benchmark, which begin with "peer.". ../flink.ts gives them.
 * With "peer.role", the process is only one of the two, or it runs a query with windows, the pipeline or its producer.
 */
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFlatMapFunction;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint;
import org.apache.flink.runtime.taskexecutor.TaskExecutorResourceUtils;
import org.apache.flink.runtime.taskexecutor.TaskManagerRunner;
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
            switch (conf.getString("peer.role", "both")) {
                case "windows" -> WindowJob.run(conf);
                case "pipeline" -> PipelineJob.run(conf);
                case "producer" -> PipelineProducer.run(conf.toMap());
                case "taskmanager" -> runTaskManager(conf);
                case "jobmanager" -> run(conf, startJobManager(conf));
                default -> run(conf, StreamExecutionEnvironment.createLocalEnvironment(conf));
            }
        } catch (Exception e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        if (conf.containsKey("peer.query.name")) Runtime.getRuntime().halt(0);
        // The benchmark takes the end of this process for a crash, so it stays after the job has finished.
        parentExit.join();
    }

    /** The TaskManager gets the same memory for its network as in a process with the JobManager. */
    private static void runTaskManager(Configuration conf) {
        TaskManagerRunner.runTaskManagerProcessSecurely(TaskExecutorResourceUtils.adjustForLocalExecution(conf));
    }

    private static StreamExecutionEnvironment startJobManager(Configuration conf) throws Exception {
        var jobManager = new StandaloneSessionClusterEntrypoint(conf);
        jobManager.startCluster();
        return StreamExecutionEnvironment.createRemoteEnvironment(conf.toMap().get("rest.address"), jobManager.getRestPort(), conf);
    }

    private static void run(Configuration conf, StreamExecutionEnvironment env) throws Exception {
        Map<String, String> settings = conf.toMap();
        String folder = settings.get("peer.folder");
        boolean needsCheckpoint = settings.containsKey("execution.checkpointing.interval");
        DataStream<String> words = env.fromSource(new RowSource(folder), WatermarkStrategy.noWatermarks(), "rows")
                .flatMap(new SplitFunction(folder));
        if (settings.containsKey("peer.tuned")) {
            words.transform("combine", Types.TUPLE(Types.STRING, Types.LONG), new Combiner(folder))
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
    /** The tasks of a process share the sentences, so that they take little of its heap. */
    private static String[] sentences;

    private final String folder;

    SplitFunction(String folder) {
        this.folder = folder;
    }

    @Override
    public void open(OpenContext context) throws IOException {
        synchronized (SplitFunction.class) {
            if (sentences == null) sentences = Files.readAllLines(Path.of(folder, "sentences")).toArray(new String[0]);
        }
    }

    @Override
    public void flatMap(Long row, Collector<String> collector) {
        for (String word : sentences[(int) (row % sentences.length)].split(" ")) collector.collect(word);
    }
}
