package stormlab.listening;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Paths;
import org.apache.storm.shade.io.netty.bootstrap.ChannelInitializerExtension;
import org.apache.storm.shade.io.netty.channel.ChannelHandlerContext;
import org.apache.storm.shade.io.netty.channel.ChannelOutboundHandlerAdapter;
import org.apache.storm.shade.io.netty.channel.ChannelPromise;
import org.apache.storm.shade.io.netty.channel.ServerChannel;

/**
 * Controls access to a worker's port. Storm's copy of Netty calls this for each listening socket, before it binds.
 * Nothing is added to the connections, so tuples take the same path as without it.
 */
public final class ListenerExtension extends ChannelInitializerExtension {
    @Override
    public void postInitializeServerListenerChannel(ServerChannel channel) {
        String address = System.getProperty("storm-lab.listen.address");
        String allowList = System.getenv("STORM_LAB_ALLOW_LIST");
        if (address != null) {
            channel.pipeline().addFirst(new BindTo(address));
        }
        boolean hasAllowList = allowList != null && !allowList.isEmpty();
        channel.pipeline().addFirst(new AcceptFilter(hasAllowList ? Paths.get(allowList) : null));
    }

    /** Overrides the bind address, because Storm always binds to the wildcard address and has no setting for it. */
    private static final class BindTo extends ChannelOutboundHandlerAdapter {
        private final String address;

        BindTo(String address) {
            this.address = address;
        }

        @Override
        public void bind(ChannelHandlerContext context, SocketAddress asked, ChannelPromise promise) {
            context.bind(new InetSocketAddress(address, ((InetSocketAddress) asked).getPort()), promise);
        }
    }
}
