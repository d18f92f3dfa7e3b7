package stormlab.local;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.storm.utils.ObjectReader;
import stormlab.channel.Channel;
import stormlab.channel.Message;
import stormlab.launcher.Launcher;
import stormlab.standby.ClassPath;

/** Runs the program of a local run, and serves the methods of {@code LocalJvm} in run-status.ts. */
public final class LocalLauncher {
    private static volatile Integer zooKeeperPort;

    private LocalLauncher() {}

    /** Takes the program's class and its arguments. A JVM that starts early receives them through the channel. */
    public static void main(String[] args) {
        run(args, () -> null);
    }

    /** Like {@code main}. On request, the rehearsal runs before the program is known. */
    public static void run(String[] args, Callable<?> rehearsal) {
        try {
            ignoreInterrupt();
            Channel.open(ProgramStreams.createSilentInput(), ProgramStreams.shieldFromClose(System.out));
            Message start = Channel.receive();
            if (start.getMethod().equals("rehearse")) {
                rehearsal.call();
                start = Channel.receive();
            }
            zooKeeperPort = ObjectReader.getInt(start.getArgument(0), null);
            Map<String, List<String>> program = start.getArgument(1);
            String[] argv = program == null ? args : loadProgram(program);
            Launcher.startDaemon("storm-lab-launcher", LocalLauncher::serve);
            Monitor.start();
            Launcher.main(argv);
            Monitor.noteMainReturned();
        } catch (Throwable thrown) {
            Launcher.exitWith(thrown);
        }
    }

    /** Returns the port of the ZooKeeper server that storm-lab runs for the components, if they may need one. */
    public static Optional<Integer> getZooKeeperPort() {
        return Optional.ofNullable(zooKeeperPort);
    }

    /** Adds the jars of a {@code LocalProgram} to the class path. Returns its class and arguments. */
    private static String[] loadProgram(Map<String, List<String>> program) throws ReflectiveOperationException {
        List<String> jars = new ArrayList<>(program.get("priorityJars"));
        jars.addAll(program.get("jars"));
        ClassPath.append(jars);
        System.setProperty("storm.jar", program.get("jars").get(0));
        return program.get("argv").toArray(new String[0]);
    }

    private static void serve() {
        LastTicks lastTicks = new LastTicks();
        try {
            while (true) {
                Message message = Channel.receive();
                switch (message.getMethod()) {
                    case "pollSpouts":
                        PauseSkips.request(message.getInt(0));
                        break;
                    case "sendLastTicks":
                        lastTicks.start(message.getArgument(0), message.getArgument(1));
                        break;
                    case "sendStatus":
                        Monitor.sendStatus();
                        Channel.reply(message);
                        break;
                    case "closeWorkers":
                        lastTicks.cancel();
                        closeWorkers(message);
                        break;
                    default:
                        throw new IllegalArgumentException("unknown method " + message.getMethod());
                }
            }
        } catch (Throwable thrown) {
            // The component's exception is wrapped in the exceptions of the reflective call.
            boolean isWrapped = thrown.getCause() instanceof InvocationTargetException;
            Launcher.haltWith(isWrapped ? thrown.getCause().getCause() : thrown);
        }
    }

    /** Closes the workers and replies. If the JVM has failed, it does not reply, and storm-lab waits for it to exit. */
    private static void closeWorkers(Message call) {
        if (Launcher.hasFailed()) {
            return;
        }
        LocalWorkers.closeAll();
        System.out.flush();
        if (!Launcher.hasFailed()) {
            Channel.reply(call);
        }
    }

    /**
     * Ignores Ctrl-C, which would end the JVM before any cleanup(). storm-lab receives it too, and closes the workers.
     */
    private static void ignoreInterrupt() {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object interrupt = signal.getConstructor(String.class).newInstance("INT");
            signal.getMethod("handle", signal, handler)
                    .invoke(null, interrupt, handler.getField("SIG_IGN").get(null));
        } catch (ReflectiveOperationException unsupported) {
            // This JVM cannot ignore the signal, so it exits on Ctrl-C as usual.
        }
    }
}
