package stormlab.localcluster;

import java.net.InetSocketAddress;

/**
 * Takes the place of {@code new InetSocketAddress(port)}, which means every address, in some of Storm's classes. See
 * loopback-jar.ts.
 */
public final class LoopbackAddress extends InetSocketAddress {
    private static final long serialVersionUID = 1L;

    public LoopbackAddress(int port) {
        super("127.0.0.1", port);
    }
}
