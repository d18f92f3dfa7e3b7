package stormlab.kafka;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import stormlab.accounts.Accounts;

/**
 * The client of one connection. A closed socket has no owner, and a producer with acks=0 closes before the broker reads
 * its records. So the owner's connections are listed when this one is accepted, before Kafka reveals which one it is.
 */
final class ClientPrincipal extends KafkaPrincipal {
    private static final Logger LOG = LoggerFactory.getLogger(ClientPrincipal.class);

    /** Both ends of a connection, and a serial number. Source: ConnectionId in Kafka 3.9's SocketServer.scala. */
    private static final Pattern CONNECTION_ID = Pattern.compile("([\\d.]+):(\\d+)-([\\d.]+):(\\d+)-\\d+");

    /** Maps the client's end to the broker's end. It is emptied once a request names the connection. */
    private final Map<InetSocketAddress, InetSocketAddress> ownAtAccept = Accounts.listOwnConnections();

    private final Map<String, Boolean> results = new ConcurrentHashMap<>();

    ClientPrincipal() {
        super(USER_TYPE, ANONYMOUS.getName());
    }

    /** Returns whether the connection comes from the broker's account or from root. */
    boolean isOwnerOrRoot(String connectionId) {
        return results.computeIfAbsent(connectionId, this::check);
    }

    private boolean check(String connectionId) {
        Matcher ends = CONNECTION_ID.matcher(connectionId);
        if (!ends.matches()) {
            LOG.warn("Refused the connection {}, whose addresses cannot be read", connectionId);
            return false;
        }
        InetSocketAddress server = new InetSocketAddress(ends.group(1), Integer.parseInt(ends.group(2)));
        InetSocketAddress client = new InetSocketAddress(ends.group(3), Integer.parseInt(ends.group(4)));
        boolean wasOwn = server.equals(ownAtAccept.get(client));
        ownAtAccept.clear();
        // The list can miss a connection while other sockets open and close.
        if (wasOwn || Accounts.isOwnerOrRoot(client, server)) {
            return true;
        }
        LOG.warn(Accounts.describeRefusal(server.getPort()));
        return false;
    }
}
