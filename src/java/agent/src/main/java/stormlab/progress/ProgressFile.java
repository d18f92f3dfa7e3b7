package stormlab.progress;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.storm.executor.Executor;
import org.apache.storm.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import stormlab.channel.Json;
import stormlab.watermarks.Watermarks;

/** Keeps the watermarks of a worker in the {@code results.json} that worker-reader.ts reads. */
public final class ProgressFile {
    private static final long INTERVAL_MS = 1000;
    private static final Logger LOG = LoggerFactory.getLogger(ProgressFile.class);
    private static final List<Executor> EXECUTORS = new CopyOnWriteArrayList<>();

    private ProgressFile() {}

    /** Adds an executor. The first call starts the writer thread. */
    public static synchronized void add(Executor executor) {
        EXECUTORS.add(executor);
        if (EXECUTORS.size() == 1) {
            Thread thread = new Thread(ProgressFile::writePeriodically, "storm-lab-progress");
            thread.setDaemon(true);
            // Storm's own handler would end the worker.
            thread.setUncaughtExceptionHandler((ended, thrown) -> LOG.warn("The watermarks cannot be read", thrown));
            thread.start();
        }
    }

    private static void writePeriodically() {
        String written = "";
        boolean isFailing = false;
        while (true) {
            String text = formatReport();
            try {
                if (!text.equals(written)) {
                    write(text);
                }
                written = text;
                isFailing = false;
            } catch (IOException thrown) {
                if (!isFailing) {
                    LOG.warn("The watermarks cannot be saved now: {}", thrown.toString());
                }
                isFailing = true;
            }
            Utils.sleepNoSimulation(INTERVAL_MS);
        }
    }

    private static String formatReport() {
        List<Object> tasks = new ArrayList<>();
        for (Executor executor : EXECUTORS) {
            tasks.addAll(Watermarks.read(executor));
        }
        return Json.format(Json.object("report", Json.object("results", Json.object(), "tasks", tasks)));
    }

    private static void write(String text) throws IOException {
        Path folder = Paths.get(
                System.getProperty("workers.artifacts"),
                System.getProperty("storm.id"),
                System.getProperty("worker.port"));
        Path fresh = Files.write(folder.resolve("results.json.new"), text.getBytes(StandardCharsets.UTF_8));
        Files.move(fresh, folder.resolve("results.json"), StandardCopyOption.ATOMIC_MOVE);
    }
}
