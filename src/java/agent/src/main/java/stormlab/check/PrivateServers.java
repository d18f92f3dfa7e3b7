package stormlab.check;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import stormlab.channel.Json;

/** Tracks a worker's connections and writes to the check's private Redis and MySQL. */
public final class PrivateServers {
    /** A delay for the writes of a component's first task, which simulates a slow network to expose races. */
    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(3);

    private static final Set<Socket> SOCKETS = ConcurrentHashMap.newKeySet();

    private PrivateServers() {}

    /** Throws unless {@code ServicesAgent} has redirected the socket, so no command reaches a server of the user's. */
    static OutputStream openOutput(Socket socket, String service) throws IOException {
        if (socket.getPort() != Integer.getInteger("storm-lab.private." + service)) {
            throw new IOException("storm-lab could not redirect " + socket + " to its private " + service);
        }
        stopIfOrphaned(socket);
        SOCKETS.removeIf(Socket::isClosed);
        SOCKETS.add(socket);
        return socket.getOutputStream();
    }

    /** Stops a connection pool's threads from reconnecting after their worker was killed in a warm process. */
    private static void stopIfOrphaned(Socket socket) throws IOException {
        WatchedTask task = WatchedTask.CURRENT.get();
        while (task != null && !WatchedTask.ALL.contains(task)) {
            socket.close();
            Thread.interrupted();
            LockSupport.park();
        }
    }

    /** Closes all connections, so that the servers roll back open transactions as after {@code kill -9}. */
    static void disconnect() throws IOException {
        for (Socket socket : SOCKETS) {
            socket.close();
        }
    }

    /** Records a write before it is sent. {@code target} is its key or table, or null if unknown. */
    static void recordWrite(WatchedTask task, String server, String target, boolean isRemoval) {
        if (task.index == 0 && Scenario.current().getPlacement(task.component).size() > 1) {
            LockSupport.parkNanos(DELAY_NS);
        }
        task.step("write", Json.object("text", server, "target", target, "isRemoval", isRemoval));
    }
}
