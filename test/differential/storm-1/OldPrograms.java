import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.generated.*;
import org.apache.storm.topology.*;

/** Runs the programs that the arguments name, or all of them, one after the other in one LocalCluster. */
public class OldPrograms {
    static final int BACKLOG = 100_000;
    private static final Map<String, Program> PROGRAMS = new LinkedHashMap<>();

    interface Program {
        StormTopology build(Config conf);
    }

    /** Adds components, the last of which is named "last" and emits to {@link Totals}. */
    interface Wiring {
        void wire(TopologyBuilder builder, Config conf);
    }

    static void add(String name, Program program) {
        PROGRAMS.put(name, program);
    }

    static void add(String name, int workers, Wiring wiring) {
        add(name, conf -> {
            TopologyBuilder builder = new TopologyBuilder();
            conf.setNumWorkers(workers);
            wiring.wire(builder, conf);
            builder.setBolt("totals", new Totals.Sink()).globalGrouping("last");
            return builder.createTopology();
        });
    }

    public static void main(String[] args) throws Exception {
        SpoutPrograms.addAll();
        BoltPrograms.addAll();
        TridentPrograms.addAll();
        Java8Programs.addAll();
        // This one is last, because a kill cannot interrupt a spout that is waiting for its script.
        add("polling-in-python", 1, (builder, conf) -> builder.setSpout("last", new SpoutPrograms.Script()));
        if (Arrays.asList(args).contains("--list")) {
            System.out.print(String.join(" ", PROGRAMS.keySet()));
            return;
        }
        LocalCluster cluster = new LocalCluster();
        KillOptions atOnce = new KillOptions();
        atOnce.set_wait_secs(0);
        String previous = null;
        for (String name : args.length > 0 ? Arrays.asList(args) : PROGRAMS.keySet()) {
            if (previous != null) cluster.killTopologyWithOpts(previous, atOnce);
            previous = name;
            Config conf = new Config();
            // Storm 1's default. With it the queues fill on any machine.
            conf.put(Config.TOPOLOGY_EXECUTOR_RECEIVE_BUFFER_SIZE, 1024);
            conf.setMessageTimeoutSecs(600);
            cluster.submitTopology(name, conf, PROGRAMS.get(name).build(conf));
            if (!Totals.FINISHED.tryAcquire(3, TimeUnit.MINUTES)) {
                System.out.println("stalled " + name + " at " + Totals.latest);
                Runtime.getRuntime().halt(1);
            }
        }
        Runtime.getRuntime().halt(0);
    }
}
