package stormlab.check;

import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.storm.grouping.Load;
import org.apache.storm.messaging.IConnection;
import org.apache.storm.messaging.IConnectionCallback;
import org.apache.storm.messaging.IContext;
import org.apache.storm.messaging.TaskMessage;
import org.apache.storm.messaging.netty.BackPressureStatus;
import stormlab.channel.Channel;

/**
 * The transport between workers. Tuples use the same channel as events, so storm-lab sees each emit before the execute
 * that follows it.
 */
final class Relay implements IContext {
    private IConnectionCallback receiver;

    void deliver(int task, String base64) {
        receiver.recv(Collections.singletonList(
                new TaskMessage(task, Base64.getDecoder().decode(base64))));
    }

    @Override
    public IConnection bind(String topologyId, int port, IConnectionCallback callback, Supplier<Object> greeting) {
        receiver = callback;
        return new Connection(port);
    }

    @Override
    public IConnection connect(String topologyId, String host, int port, AtomicBoolean[] backPressure) {
        return new Connection(port);
    }

    @Override
    @SuppressWarnings("deprecation") // The interface still demands it.
    public void prepare(Map<String, Object> conf) {}

    @Override
    public void term() {}

    private static final class Connection implements IConnection {
        private final int worker;

        Connection(int worker) {
            this.worker = worker;
        }

        @Override
        public void send(Iterator<TaskMessage> messages) {
            while (messages.hasNext()) {
                TaskMessage message = messages.next();
                String base64 = Base64.getEncoder().encodeToString(message.message());
                Channel.send("onTuple", worker, message.task(), base64);
                Activity.count();
                Activity.noteSent();
            }
        }

        @Override
        public int getPort() {
            return worker;
        }

        @Override
        public Map<Integer, Load> getLoad(Collection<Integer> tasks) {
            return Collections.emptyMap();
        }

        @Override
        public void sendLoadMetrics(Map<Integer, Double> loads) {}

        @Override
        public void sendBackPressureStatus(BackPressureStatus status) {}

        @Override
        public void close() {}
    }
}
