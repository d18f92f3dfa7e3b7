package org.apache.storm;

import java.util.Map;
import org.apache.storm.generated.Nimbus;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.generated.SubmitOptions;
import stormlab.check.Capture;

/**
 * Takes the place of Storm's class while the user's main runs, and starts no cluster. The program ends at its first submission, so it needs
 * no other method. worker-pool.ts removes `abstract` from the compiled class.
 */
public abstract class LocalCluster implements ILocalCluster, Nimbus.Iface {
    public LocalCluster() {}

    public LocalCluster(String zooKeeperHost, Long zooKeeperPort) {}

    @Override
    public LocalTopology submitTopology(String name, Map<String, Object> conf, StormTopology topology) {
        Capture.submit(name, conf, topology);
        return null;
    }

    @Override
    public LocalTopology submitTopologyWithOpts(String name, Map<String, Object> conf, StormTopology topology, SubmitOptions options) {
        return submitTopology(name, conf, topology);
    }

    @Override
    public void shutdown() {}

    @Override
    public void close() {}

    public abstract class LocalTopology extends StormTopology implements ILocalTopology {}
}
