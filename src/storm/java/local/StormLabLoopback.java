import java.net.InetSocketAddress;

/**
 * Takes the place of `new InetSocketAddress(port)`, which means every address, in some of Storm's classes. See loopback-jar.ts.
 */
public final class StormLabLoopback extends InetSocketAddress {
    public StormLabLoopback(int port) {
        super("127.0.0.1", port);
    }
}
