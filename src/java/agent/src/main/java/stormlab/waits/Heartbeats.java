package stormlab.waits;

import java.io.IOException;
import java.util.function.Supplier;
import org.apache.storm.generated.Supervisor;
import org.apache.storm.generated.SupervisorWorkerHeartbeat;
import org.apache.storm.thrift.TException;
import org.apache.storm.utils.LocalState;
import org.apache.storm.utils.SupervisorIfaceFactory;

/**
 * Makes a worker's heartbeats cheaper, in the same ways as for a worker in TypeScript. Storm connects to the supervisor
 * for each one, and examines the files of the last 60 four times.
 */
public final class Heartbeats {
    /** As for Storm's other local states. */
    private static final int VERSIONS_KEPT = 4;

    /** A worker sends one heartbeat at a time. */
    private static volatile SupervisorIfaceFactory supervisor;

    private Heartbeats() {}

    /** Replaces {@code LocalState.cleanup}. */
    public static void cleanUp(LocalState state, int versionsKept) throws IOException {
        state.cleanup(Math.min(versionsKept, VERSIONS_KEPT));
    }

    /**
     * Replaces {@code Supplier.get}. Storm closes the result after each heartbeat, which leaves the connection open.
     */
    public static Object connect(Supplier<SupervisorIfaceFactory> connections) {
        if (supervisor == null) {
            supervisor = connections.get();
        }
        return (SupervisorIfaceFactory) supervisor::getIface;
    }

    /** Replaces {@code sendSupervisorWorkerHeartbeat}. After a failure, the next heartbeat connects again. */
    public static void send(Supervisor.Iface calls, SupervisorWorkerHeartbeat heartbeat) throws TException {
        try {
            calls.sendSupervisorWorkerHeartbeat(heartbeat);
        } catch (TException | RuntimeException thrown) {
            SupervisorIfaceFactory broken = supervisor;
            supervisor = null;
            broken.close();
            throw thrown;
        }
    }
}
