package stormlab.listening;

import org.apache.storm.shade.io.netty.bootstrap.ChannelInitializerExtension;
import org.apache.storm.shade.io.netty.channel.ServerChannel;
import stormlab.stalls.StallWatch;

/** Starts the {@link StallWatch} of a cluster's worker, which opens its port once. That needs no Java agent. */
public final class StallExtension extends ChannelInitializerExtension {
    @Override
    public void postInitializeServerListenerChannel(ServerChannel channel) {
        // Only a supervisor sets this property. A local run starts a watch of its own.
        if (System.getProperty("worker.id") != null) {
            StallWatch.start(StallWatch::report);
        }
    }
}
