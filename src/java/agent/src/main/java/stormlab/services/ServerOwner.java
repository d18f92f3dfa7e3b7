package stormlab.services;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Who has started a server. It is checked for each connection, because the user's own server can take a service's port
 * while a worker runs.
 */
enum ServerOwner {
    STORM_LAB,
    OTHER,
    /** The server does not answer. */
    UNKNOWN;

    private static final int RESPONSE_MS = 10_000;
    /** Limits how long a connection is trusted. One to a host that has lost power still looks open. */
    private static final long TRUST_NS = TimeUnit.SECONDS.toNanos(10);

    private static final Map<InetSocketAddress, Verifier> VERIFIERS = new ConcurrentHashMap<>();

    static ServerOwner find(Server server, InetSocketAddress address) {
        return server.isPrivate() || server.isClusterZooKeeper()
                ? STORM_LAB
                : VERIFIERS.computeIfAbsent(address, key -> new Verifier()).find(server, address);
    }

    /** Keeps a connection to a verified server. While it is open, that server still has the port. */
    private static final class Verifier {
        private SocketChannel channel;
        private long verifiedAt;

        synchronized ServerOwner find(Server server, InetSocketAddress address) {
            if (channel != null && System.nanoTime() - verifiedAt < TRUST_NS && isOpen()) {
                return STORM_LAB;
            }
            // An interrupt would close the channel, but a bolt's last write often comes from an interrupted thread.
            boolean isInterrupted = Thread.interrupted();
            close();
            ServerOwner owner = verify(server, address);
            if (owner != STORM_LAB) {
                close();
            }
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
            return owner;
        }

        private ServerOwner verify(Server server, InetSocketAddress address) {
            try {
                channel = SocketChannel.open();
                channel.socket().connect(address, RESPONSE_MS);
                channel.socket().setSoTimeout(RESPONSE_MS);
                boolean isMarked = ServerMark.isMarked(server, channel.socket());
                channel.configureBlocking(false);
                verifiedAt = System.nanoTime();
                return isMarked ? STORM_LAB : OTHER;
            } catch (IOException noResponse) {
                return UNKNOWN;
            }
        }

        private boolean isOpen() {
            try {
                return channel.read(ByteBuffer.allocate(1)) == 0;
            } catch (IOException closed) {
                return false;
            }
        }

        private void close() {
            try {
                if (channel != null) {
                    channel.close();
                }
            } catch (IOException ignored) {
                // The connection is not used again.
            }
            channel = null;
        }
    }
}
