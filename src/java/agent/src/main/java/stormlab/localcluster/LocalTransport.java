package stormlab.localcluster;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.storm.messaging.IConnection;
import org.apache.storm.messaging.IConnectionCallback;
import org.apache.storm.messaging.local.Context;
import org.apache.storm.messaging.netty.BackPressureStatus;

/** Extends Storm's in-process transport with back pressure, like the Netty transport. */
final class LocalTransport extends Context {
    /**
     * Maps each worker's back pressure flags to its topology. A set flag stops the worker from sending to that task.
     */
    private final Map<AtomicBoolean[], String> senders = new ConcurrentHashMap<>();

    @Override
    public IConnection connect(String topologyId, String host, int port, AtomicBoolean[] flags) {
        senders.put(flags, topologyId);
        return super.connect(topologyId, host, port, flags);
    }

    @Override
    public IConnection bind(String topologyId, int port, IConnectionCallback receiver, Supplier<Object> greeting) {
        IConnection server = super.bind(topologyId, port, receiver, greeting);
        InvocationHandler handler = (proxy, method, args) -> {
            if (method.getName().equals("sendBackPressureStatus")) {
                publish(topologyId, (BackPressureStatus) args[0]);
                return null;
            }
            try {
                return method.invoke(server, args);
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
        };
        Class<?>[] interfaces = {IConnection.class};
        return (IConnection) Proxy.newProxyInstance(getClass().getClassLoader(), interfaces, handler);
    }

    private void publish(String topologyId, BackPressureStatus status) {
        senders.forEach((flags, id) -> {
            if (id.equals(topologyId)) {
                status.bpTasks.forEach(task -> flags[task].set(true));
                status.nonBpTasks.forEach(task -> flags[task].set(false));
            }
        });
    }
}
