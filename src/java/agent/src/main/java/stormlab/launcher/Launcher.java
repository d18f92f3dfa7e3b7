package stormlab.launcher;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;

/** Runs a program. If its {@code main} throws, the JVM exits even if a LocalCluster still has threads. */
public final class Launcher {
    /** The time for the program's shutdown hooks after a failure. */
    private static final long SHUTDOWN_HOOKS_MS = 3000;

    private static volatile boolean hasFailed;

    private Launcher() {}

    /** Takes the program's class, and then its arguments. Returns only if the program's {@code main} does. */
    public static void main(String[] args) {
        try {
            StopFile.watch();
            invokeMain(Arrays.asList(args));
        } catch (Throwable thrown) {
            exitWith(thrown);
        }
    }

    /** Calls the {@code main} of the class that comes first in {@code argv}, and propagates its exceptions. */
    public static void invokeMain(List<String> argv) throws Throwable {
        Method main = Class.forName(argv.get(0)).getMethod("main", String[].class);
        main.setAccessible(true);
        String[] args = argv.subList(1, argv.size()).toArray(new String[0]);
        // Unlike reflection, a method handle neither wraps the exception nor adds frames to it.
        MethodHandles.lookup().unreflect(main).asFixedArity().invoke(args);
    }

    /** Ends the JVM as if {@code main} had thrown this exception. The shutdown hooks get a limited time. */
    public static void exitWith(Throwable thrown) {
        printFailure(thrown);
        hasFailed = true;
        startDaemon("storm-lab-exit", () -> {
            try {
                Thread.sleep(SHUTDOWN_HOOKS_MS);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
            Runtime.getRuntime().halt(1);
        });
        System.exit(1);
    }

    /** Works like {@link #exitWith}, but runs no shutdown hook. */
    public static void haltWith(Throwable thrown) {
        printFailure(thrown);
        Runtime.getRuntime().halt(1);
    }

    /** Returns true once {@link #exitWith} has been called. */
    public static boolean hasFailed() {
        return hasFailed;
    }

    /** Returns true once the shutdown hooks have begun. Java reveals that only by rejecting changes to the hooks. */
    public static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException shuttingDown) {
            return true;
        }
    }

    /** Starts a thread that does not keep the JVM alive. */
    public static void startDaemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    private static void printFailure(Throwable thrown) {
        synchronized (System.err) {
            System.err.print("Exception in thread \"main\" ");
            thrown.printStackTrace();
        }
    }
}
