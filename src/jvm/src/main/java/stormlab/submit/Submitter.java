package stormlab.submit;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.storm.LocalDRPC;
import org.apache.storm.StormSubmitter;
import org.apache.storm.generated.KillOptions;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.generated.SubmitOptions;
import org.apache.storm.thrift.TException;
import org.apache.storm.utils.Utils;
import stormlab.channel.Channel;
import stormlab.launcher.Launcher;
import stormlab.standins.NimbusStandIn;

/**
 * Gives the topologies of a program's LocalCluster to the real cluster, where they stay. It takes the launcher's
 * arguments. Decision 129 says why.
 */
public final class Submitter extends NimbusStandIn {
    /** Such a program mostly sleeps after its submission. It has this long to submit a further topology. */
    private static final long IDLE_MS = 3000;

    /** A program with a LocalDRPC often sleeps before it calls. */
    private static final long DRPC_IDLE_MS = 30_000;

    private static final long POLL_MS = 100;

    private volatile boolean isSubmitting;
    private final AtomicInteger submissions = new AtomicInteger();

    public static void main(String[] args) {
        Channel.openForSending();
        new Submitter().installForLocalCluster();
        Launcher.main(args);
    }

    @Override
    public void openCluster() {
        if (Boolean.getBoolean("storm-lab.client.only")) {
            throw new UnsupportedOperationException("a client has no LocalCluster");
        }
    }

    @Override
    public synchronized void submit(
            String name, Map<String, Object> conf, StormTopology topology, SubmitOptions options) throws TException {
        isSubmitting = true;
        try {
            StormSubmitter.submitTopology(name, conf, topology, options);
        } finally {
            isSubmitting = false;
        }
        if (submissions.getAndIncrement() > 0) {
            return;
        }
        Channel.send("onLocalClusterRedirected");
        Launcher.startDaemon("storm-lab-submitter", this::exitWhenIdle);
    }

    /** The program kills its topology only because its own cluster would end with it. */
    @Override
    public void kill(String name, KillOptions options) {}

    private void exitWhenIdle() {
        long seen = 0;
        long idleMs = 0;
        while (idleMs < (LocalDRPC.isUsed() ? DRPC_IDLE_MS : IDLE_MS)) {
            Utils.sleepNoSimulation(POLL_MS);
            long done = submissions.get() + LocalDRPC.countEndedCalls();
            boolean isActive = done != seen || isSubmitting || LocalDRPC.isCalling();
            idleMs = isActive ? 0 : idleMs + POLL_MS;
            seen = done;
        }
        Channel.send("onIdle");
        System.exit(0);
    }
}
