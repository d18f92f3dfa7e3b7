package org.apache.storm;

import java.util.Map;
import org.apache.storm.generated.KillOptions;
import org.apache.storm.generated.Nimbus;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.generated.SubmitOptions;
import org.apache.storm.thrift.TException;
import stormlab.standins.NimbusStandIn;

/**
 * Replaces Storm's LocalCluster, and starts no daemon. It has only the methods that local/program-needs.ts lists.
 * stand-in-classes.ts removes {@code abstract} from the compiled class.
 */
public abstract class LocalCluster implements ILocalCluster, Nimbus.Iface {
    public LocalCluster() {
        NimbusStandIn.get().openCluster();
    }

    public LocalCluster(String zooKeeperHost, Long zooKeeperPort) {
        this();
    }

    @Override
    public LocalTopology submitTopology(String name, Map<String, Object> conf, StormTopology topology)
            throws TException {
        return submitTopologyWithOpts(name, conf, topology, null);
    }

    @Override
    public LocalTopology submitTopologyWithOpts(
            String name, Map<String, Object> conf, StormTopology topology, SubmitOptions options) throws TException {
        NimbusStandIn.get().submit(name, conf, topology, options);
        return new LocalTopology(name, topology);
    }

    @Override
    public void killTopology(String name) throws TException {
        killTopologyWithOpts(name, new KillOptions());
    }

    @Override
    public void killTopologyWithOpts(String name, KillOptions options) throws TException {
        NimbusStandIn.get().kill(name, options);
    }

    @Override
    @Deprecated
    public void shutdown() {
        close();
    }

    @Override
    public void close() {
        NimbusStandIn.get().closeCluster();
    }

    public class LocalTopology extends StormTopology implements ILocalTopology {
        private static final long serialVersionUID = 1L;

        private final String name;

        LocalTopology(String name, StormTopology topology) {
            super(topology);
            this.name = name;
        }

        @Override
        public void close() throws TException {
            KillOptions options = new KillOptions();
            options.set_wait_secs(0);
            killTopologyWithOpts(name, options);
        }
    }
}
