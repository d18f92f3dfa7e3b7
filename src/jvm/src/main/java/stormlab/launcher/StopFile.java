package stormlab.launcher;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;

/**
 * Stands for SIGTERM on Windows: the JVM creates a file, and exits in order when signals.ts removes it. The channel
 * cannot do this, since a worker outlives the supervisor that has started it.
 */
final class StopFile {
    private static final long POLL_MS = 10;
    private static final int SIGTERM_EXIT_CODE = 143;

    private StopFile() {}

    /** Does nothing on a system that has signals. */
    static void watch() throws IOException {
        String prefix = System.getenv("STORM_LAB_STOP_FILE");
        if (prefix == null) {
            return;
        }
        // Java 8 tells its process id only in this name, which is PID@HOST.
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
            // At its own end, Java removes the file, too. That must not change the exit code.
            if (!Launcher.isShuttingDown()) {
                System.exit(SIGTERM_EXIT_CODE);
            }
        } catch (InterruptedException thrown) {
            Launcher.haltWith(thrown);
        }
    }
}
