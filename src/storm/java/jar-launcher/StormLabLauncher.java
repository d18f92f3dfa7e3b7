import java.io.File;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.Arrays;

/**
 * Runs the main method of the class that the first argument names. After a change of this file, run scripts/java-launcher.ts.
 *
 * If main throws, Java ends with exit code 1. By itself it would wait for ever for the threads of a LocalCluster.
 * When the file in the property storm-lab.stop.file appears, the workers of all LocalClusters close their spouts and bolts, and Java ends.
 */
public final class StormLabLauncher implements Runnable {
    private static final long POLL_MS = 50;
    /** The time for the program's shutdown hooks. */
    private static final long EXIT_MS = 3000;

    private static volatile boolean exiting;

    public static void main(String[] args) {
        if (System.getProperty("storm-lab.stop.file") != null) ignoreInterrupt();
        Thread watcher = new Thread(new StormLabLauncher(), "storm-lab-launcher");
        watcher.setDaemon(true);
        watcher.start();
        try {
            Method main = Class.forName(args[0]).getMethod("main", String[].class);
            main.setAccessible(true);
            // Unlike reflection, a method handle neither wraps the exception nor adds frames to it.
            MethodHandles.lookup().unreflect(main).asFixedArity().invoke(Arrays.copyOfRange(args, 1, args.length));
        } catch (Throwable thrown) {
            synchronized (System.err) {
                System.err.print("Exception in thread \"main\" ");
                thrown.printStackTrace();
            }
            exiting = true;
            System.exit(1);
        }
    }

    /** Ctrl-C reaches storm-lab, too, which then writes the stop file. Without this, Java would end before any cleanup(). */
    private static void ignoreInterrupt() {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object interrupt = signal.getConstructor(String.class).newInstance("INT");
            signal.getMethod("handle", signal, handler).invoke(null, interrupt, handler.getField("SIG_IGN").get(null));
        } catch (ReflectiveOperationException unsupported) {
            // This Java ends at Ctrl-C, as any program does.
        }
    }

    @Override
    public void run() {
        String stopFile = System.getProperty("storm-lab.stop.file");
        try {
            while (!exiting && (stopFile == null || !new File(stopFile).exists())) Thread.sleep(POLL_MS);
            if (exiting) Thread.sleep(EXIT_MS);
            else Class.forName("org.apache.storm.ProcessSimulator").getMethod("killAllProcesses").invoke(null);
        } catch (ReflectiveOperationException | InterruptedException thrown) {
            thrown.printStackTrace();
        }
        System.out.flush();
        Runtime.getRuntime().halt(exiting ? 1 : 0);
    }
}
