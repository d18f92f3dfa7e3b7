package stormlab.throughput;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.storm.generated.NodeInfo;
import org.apache.storm.messaging.IConnection;
import org.apache.storm.messaging.TaskMessage;
import org.apache.storm.messaging.netty.Client;
import org.apache.storm.utils.TransferDrainer;
import org.slf4j.LoggerFactory;

/**
 * Sorts the transfer thread's messages by connection. Storm looks up each task's connection for each write, and joins
 * the messages with streams. It replaces its two maps when the assignment changes, so one lookup lasts until then.
 */
public final class Drainer extends TransferDrainer {
    /** By task id. Each task's messages stay together, as in Storm, so that it is woken once for all of them. */
    private final List<Lane> lanes = new ArrayList<>();

    private final List<Lane> filledLanes = new ArrayList<>();
    private final List<Route> filledRoutes = new ArrayList<>();
    private final Map<IConnection, Route> routes = new IdentityHashMap<>();
    private Map<Integer, NodeInfo> nodes;
    private Map<NodeInfo, IConnection> connections;

    private static final class Lane {
        final List<TaskMessage> messages = new ArrayList<>();
        Route route;
    }

    private static final class Route {
        final List<TaskMessage> messages = new ArrayList<>();
        final IConnection connection;
        final DirectWrites writes;

        Route(IConnection connection) {
            this.connection = connection;
            writes = connection instanceof Client ? new DirectWrites((Client) connection) : null;
        }

        void send() {
            if (writes == null || !writes.tryWrite(messages)) {
                connection.send(messages.iterator());
            }
        }
    }

    @Override
    public void add(TaskMessage message) {
        while (lanes.size() <= message.task()) {
            lanes.add(new Lane());
        }
        Lane lane = lanes.get(message.task());
        if (lane.messages.isEmpty()) {
            filledLanes.add(lane);
        }
        lane.messages.add(message);
    }

    @Override
    public void send(Map<Integer, NodeInfo> nodes, Map<NodeInfo, IConnection> connections) {
        if (nodes != this.nodes || connections != this.connections) {
            this.nodes = nodes;
            this.connections = connections;
            lanes.forEach(lane -> lane.route = null);
            routes.keySet().retainAll(connections.values());
        }
        for (int i = 0; i < filledLanes.size(); i++) {
            route(filledLanes.get(i));
        }
        for (int i = 0; i < filledRoutes.size(); i++) {
            filledRoutes.get(i).send();
        }
    }

    @Override
    public void clear() {
        while (!filledLanes.isEmpty()) {
            filledLanes.remove(filledLanes.size() - 1).messages.clear();
        }
        while (!filledRoutes.isEmpty()) {
            filledRoutes.remove(filledRoutes.size() - 1).messages.clear();
        }
    }

    private void route(Lane lane) {
        if (lane.route == null) {
            lane.route = findRoute(lane.messages.get(0).task());
        }
        if (lane.route != null) {
            if (lane.route.messages.isEmpty()) {
                filledRoutes.add(lane.route);
            }
            lane.route.messages.addAll(lane.messages);
        }
    }

    /** Returns null, with Storm's warning, if the task's messages are lost. */
    private Route findRoute(int task) {
        NodeInfo node = nodes.get(task);
        if (node == null) {
            LoggerFactory.getLogger(TransferDrainer.class).warn("No remote destination available for task {}", task);
            return null;
        }
        IConnection connection = connections.get(node);
        if (connection == null) {
            LoggerFactory.getLogger(TransferDrainer.class).warn("Connection not available for hostPort {}", node);
            return null;
        }
        return routes.computeIfAbsent(connection, Route::new);
    }
}
