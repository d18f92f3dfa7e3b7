package stormlab.launcher;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;

/**
 * Emulates SIGTERM on Windows: the JVM creates a file, and shuts down gracefully when signals.ts removes it. The
 * channel cannot be used, because a worker outlives the supervisor that started it.
 */
final class StopFile {
    private static final long POLL_MS = 10;
    private static final int SIGTERM_EXIT_CODE = 143;

    private StopFile() {}

    /** Starts watching the stop file. Does nothing on a system that has signals. */
    static void watch() throws IOException {
        String prefix = System.getenv("STORM_LAB_STOP_FILE");
        if (prefix == null) {
            return;
        }
        // Java 8 exposes its process id only in this name, which is PID@HOST.
        String pid = ManagementFactory.getRuntimeMXBean().getName().split("@")[0];
        File file = new File(prefix + pid);
        file.createNewFile();
        file.deleteOnExit();
        Launcher.startDaemon("storm-lab-stop-file", () -> exitWhenRemoved(file));
    }

    private static void exitWhenRemoved(File file) {
        try {
            while (file.exists()) {
                Thread.sleep(POLL_MS);
            }
            // The JVM also deletes the file when it exits, which must not change the exit code.
            if (!Launcher.isShuttingDown()) {
                System.exit(SIGTERM_EXIT_CODE);
            }
        } catch (InterruptedException thrown) {
            Launcher.haltWith(thrown);
        }
    }
}
