package stormlab.localcluster;

import java.util.HashMap;
import java.util.Map;
import org.apache.storm.daemon.nimbus.Nimbus;
import org.apache.storm.daemon.supervisor.Supervisor;
import org.apache.storm.generated.KillOptions;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.generated.SubmitOptions;
import org.apache.storm.generated.TopologyInitialStatus;
import org.apache.storm.shade.net.minidev.json.JSONValue;
import org.apache.storm.thrift.TException;
import org.apache.storm.utils.Time;
import org.apache.storm.utils.Utils;
import stormlab.local.Monitor;

/** The patched LocalCluster calls these methods instead of its nimbus and supervisors. See loopback-jar.ts. */
public final class DaemonCalls {
    private DaemonCalls() {}

    public static void submitTopology(Nimbus nimbus, String name, String jar, String conf, StormTopology topology)
            throws TException {
        submitTopologyWithOpts(nimbus, name, jar, conf, topology, new SubmitOptions(TopologyInitialStatus.ACTIVE));
    }

    public static void submitTopologyWithOpts(
            Nimbus nimbus, String name, String jar, String conf, StormTopology topology, SubmitOptions options)
            throws TException {
        nimbus.submitTopologyWithOpts(name, jar, JSONValue.toJSONString(applyOverrides(conf)), topology, options);
        // Nothing starts in an inactive topology, or while a test simulates time.
        if (options.get_initial_status() != TopologyInitialStatus.ACTIVE || Time.isSimulating()) {
            return;
        }
        Monitor.awaitStart(Utils.getTopologyId(name, nimbus));
    }

    public static void killTopology(Nimbus nimbus, String name) throws TException {
        killTopologyWithOpts(nimbus, name, new KillOptions());
    }

    public static void killTopologyWithOpts(Nimbus nimbus, String name, KillOptions options) throws TException {
        Monitor.prepareKill(name);
        nimbus.killTopologyWithOpts(name, options);
    }

    public static void shutdown(Nimbus nimbus) {
        Monitor.prepareKill(null);
        nimbus.shutdown();
    }

    /**
     * Defers the launch to {@code setLocalNimbus}. On a slow machine, a supervisor launched without its nimbus crashes
     * the JVM.
     */
    public static void launch(Supervisor supervisor) {}

    /** Sets the nimbus and then launches the supervisor. LocalCluster calls this right after {@code launch}. */
    public static void setLocalNimbus(Supervisor supervisor, org.apache.storm.generated.Nimbus.Iface nimbus)
            throws Exception {
        supervisor.setLocalNimbus(nimbus);
        supervisor.launch();
    }

    /**
     * Lets -c options override the program's conf, as StormSubmitter does. LocalCluster treats them only as defaults.
     */
    static Map<String, Object> applyOverrides(String json) {
        Map<String, Object> conf = new HashMap<>(Utils.parseJson(json));
        Map<String, Object> given = Utils.readCommandLineOpts();
        for (String key : System.getProperty("storm-lab.conf.keys").split(",")) {
            conf.put(key, given.get(key));
        }
        return conf;
    }
}
