/*
 * What one task of a measured topology has done, written into a file of its own twice a second, off the task's thread.
 * As ../meter.ts.
 */
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;

class Meter {
    /** As in ../buckets.ts. */
    private static final int PER_DOUBLING = 32;
    private static final int BUCKETS = 32 * PER_DOUBLING;
    private static final int WRITE_MS = 500;
    private static final List<Meter> OF_THIS_WORKER = new CopyOnWriteArrayList<>();

    static {
        Thread writer = new Thread(Meter::writeAll, "meters");
        writer.setDaemon(true);
        writer.start();
    }

    private final Path file;
    private final long[] buckets = new long[BUCKETS];
    private long count;
    private long firstMs;

    Meter(String folder, String name) {
        file = Path.of(folder, name);
        OF_THIS_WORKER.add(this);
    }

    void counted() {
        counted(1);
    }

    void counted(int tuples) {
        if (firstMs == 0) firstMs = System.currentTimeMillis();
        count += tuples;
    }

    long getCount() {
        return count;
    }

    /** Goes on with the count of a task that was killed. */
    void restore(long count) {
        this.count = count;
    }

    /** Of a tuple whose message id is the time of its emit, or 0 when it is not among those that are measured. */
    void acked(long messageId) {
        counted();
        if (messageId != 0) buckets[bucketOf(System.nanoTime() - messageId)]++;
    }

    private static int bucketOf(long nanoseconds) {
        int index = (int) Math.floor(Math.log(nanoseconds / 1000.0) / Math.log(2) * PER_DOUBLING);
        return Math.min(Math.max(index, 0), BUCKETS - 1);
    }

    private static void writeAll() {
        while (true) {
            try {
                Thread.sleep(WRITE_MS);
                for (Meter meter : OF_THIS_WORKER) meter.write();
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void write() {
        StringBuilder filled = new StringBuilder();
        for (int i = 0; i < BUCKETS; i++) {
            if (buckets[i] > 0) filled.append(filled.length() == 0 ? "" : ",").append("\"" + i + "\":" + buckets[i]);
        }
        String text = String.format(Locale.ROOT, "{\"atMs\":%.3f,\"firstMs\":%d,\"count\":%d,\"buckets\":{%s}}",
                System.nanoTime() / 1e6, firstMs, count, filled);
        writeWhole(file, text);
    }

    /** Beside its name first: a reader never sees half of it. */
    static void writeWhole(Path file, String text) {
        Path unfinished = Path.of(file + ".new");
        try {
            Files.writeString(unfinished, text);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
