package stormlab.localcluster;

import java.net.InetSocketAddress;

/**
 * Replaces {@code new InetSocketAddress(port)}, the wildcard address, with loopback in some Storm classes. See
 * loopback-jar.ts.
 */
public final class LoopbackAddress extends InetSocketAddress {
    private static final long serialVersionUID = 1L;

    public LoopbackAddress(int port) {
        super("127.0.0.1", port);
    }
}
