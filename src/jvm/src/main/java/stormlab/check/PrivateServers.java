package stormlab.check;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import stormlab.channel.Json;

/** The connections of a worker to the check's own Redis and MySQL, and its writes there. */
public final class PrivateServers {
    /** The first of several tasks writes so much later, as over a slow network. So a race between them shows. */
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

    /** The threads of a pool outlive their worker in a warm process, and must not fill that pool again. */
    private static void stopIfOrphaned(Socket socket) throws IOException {
        WatchedTask task = WatchedTask.CURRENT.get();
        while (task != null && !WatchedTask.ALL.contains(task)) {
            socket.close();
            Thread.interrupted();
            LockSupport.park();
        }
    }

    /** The servers then roll open transactions back, as after {@code kill -9}. */
    static void disconnect() throws IOException {
        for (Socket socket : SOCKETS) {
            socket.close();
        }
    }

    /** Call it before the write is sent. {@code target} is its key or table; null means that it is not known. */
    static void recordWrite(WatchedTask task, String server, String target, boolean isRemoval) {
        if (task.index == 0 && Scenario.current().getPlacement(task.component).size() > 1) {
            LockSupport.parkNanos(DELAY_NS);
        }
        task.step("write", Json.object("text", server, "target", target, "isRemoval", isRemoval));
    }
}
