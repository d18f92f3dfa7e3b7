/* Emits the numbers of rows until the benchmark asks for a stop. Its position is part of each checkpoint. */
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.api.connector.source.lib.NumberSequenceSource;
import org.apache.flink.api.connector.source.lib.NumberSequenceSource.NumberSequenceSplit;
import org.apache.flink.api.connector.source.lib.util.IteratorSourceReader;
import org.apache.flink.core.io.InputStatus;
import org.apache.flink.util.NumberSequenceIterator;

class RowSource extends NumberSequenceSource {
    /** Each of the two tasks has this many. No run comes this far, and JavaScript still reads the number exactly. */
    static final long ROWS_PER_TASK = 1L << 49;

    private final String folder;

    RowSource(String folder) {
        super(0, 2 * ROWS_PER_TASK - 1);
        this.folder = folder;
    }

    @Override
    public SourceReader<Long, NumberSequenceSplit> createReader(SourceReaderContext context) {
        return new RowReader(context, folder);
    }
}

class RowReader extends IteratorSourceReader<Long, NumberSequenceIterator, NumberSequenceSplit> {
    private static final int POLL_MS = 500;

    private final String folder;
    private final int task;
    private volatile boolean isStopped;
    private long last;

    RowReader(SourceReaderContext context, String folder) {
        super(context);
        this.folder = folder;
        task = context.getIndexOfSubtask();
        pollForStop();
    }

    @Override
    public InputStatus pollNext(ReaderOutput<Long> output) {
        if (!isStopped) return super.pollNext(output);
        // A task that was restored from a checkpoint answers for the rows before it, too.
        long count = last % RowSource.ROWS_PER_TASK + 1;
        long first = last + 1 - count;
        Meter.writeWhole(Path.of(folder, "emitted-" + task), "[{\"first\":" + first + ",\"count\":" + count + "}]");
        return InputStatus.END_OF_INPUT;
    }

    @Override
    protected Long convert(Long row) {
        last = row;
        return row;
    }

    /** Another thread looks for the file, so that the task pays nothing for it. */
    private void pollForStop() {
        if (Files.exists(Path.of(folder, "stop"))) isStopped = true;
        else CompletableFuture.delayedExecutor(POLL_MS, TimeUnit.MILLISECONDS, Runnable::run).execute(this::pollForStop);
    }
}
