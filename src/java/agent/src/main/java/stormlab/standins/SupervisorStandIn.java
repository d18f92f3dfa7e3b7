package stormlab.standins;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.daemon.worker.Worker;
import org.apache.storm.generated.Assignment;
import org.apache.storm.generated.NodeInfo;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.generated.Supervisor;
import org.apache.storm.generated.TopologyStatus;
import org.apache.storm.messaging.IContext;
import org.apache.storm.utils.ConfigUtils;
import org.apache.storm.utils.SupervisorIfaceFactory;
import org.apache.storm.utils.Utils;

/** Replaces the supervisor: it stores the topology's files, provides the assignment, and starts the worker. */
public final class SupervisorStandIn {
    /** Nothing listens on this port. */
    public static final int CLOSED_PORT = 1;

    private static final String NODE = "local";
    private static final String HOST = "127.0.0.1";

    private final Map<String, Object> conf;
    private final String topologyId;
    private final Assignment assignment = new Assignment("");

    /** Changes a topology's whole conf, so that its workers need no daemon. They keep their files in the folder. */
    public static void configure(Map<String, Object> conf, String topologyId, String folder) {
        conf.put(Config.STORM_CLUSTER_MODE, "local");
        conf.put(Config.STORM_LOCAL_DIR, folder);
        conf.put(Config.STORM_ID, topologyId);
        conf.put(Config.STORM_CLUSTER_STATE_STORE, ZooKeeperStandIn.class.getName());
        // Remove the ZooKeeper credentials that StormSubmitter adds, because they would require more settings.
        conf.keySet().removeIf(key -> key.matches("storm\\.zookeeper\\.(topology\\.)?auth\\..*"));
        // Keep a component that connects to the cluster from reaching the user's real cluster.
        conf.put(Config.STORM_ZOOKEEPER_SERVERS, Arrays.asList(HOST));
        conf.put(Config.NIMBUS_SEEDS, Arrays.asList(HOST));
        conf.put(Config.STORM_ZOOKEEPER_PORT, CLOSED_PORT);
        conf.put(Config.NIMBUS_THRIFT_PORT, CLOSED_PORT);
    }

    /** Sets up an active topology. The conf must have been passed to {@code configure}. */
    public SupervisorStandIn(Map<String, Object> conf, StormTopology topology) throws IOException {
        this.conf = conf;
        topologyId = (String) conf.get(Config.STORM_ID);
        assignment.put_to_node_host(NODE, HOST);
        String code = ConfigUtils.supervisorStormDistRoot(conf, topologyId);
        new File(code).mkdirs();
        Files.write(new File(ConfigUtils.supervisorStormCodePath(code)).toPath(), Utils.serialize(topology));
        Files.write(new File(ConfigUtils.supervisorStormConfPath(code)).toPath(), Utils.toCompressedJsonConf(conf));
        ZooKeeperStandIn.setStatus(topologyId, TopologyStatus.ACTIVE);
    }

    /** Assigns an executor to a worker. The port only identifies the worker. */
    public void assign(long firstTask, long lastTask, long port) {
        assignment.put_to_executor_node_port(
                Arrays.asList(firstTask, lastTask), new NodeInfo(NODE, Collections.singleton(port)));
    }

    public Worker startWorker(IContext transport, int port, String workerId) throws Exception {
        Class<?>[] types = {Supervisor.Iface.class};
        Object supervisor =
                Proxy.newProxyInstance(getClass().getClassLoader(), types, (proxy, method, args) -> assignment);
        SupervisorIfaceFactory factory = () -> (Supervisor.Iface) supervisor;
        Worker worker = new Worker(conf, transport, topologyId, NODE, 0, port, workerId, () -> factory);
        worker.start();
        return worker;
    }
}
