package stormlab.standins;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.storm.cluster.ClusterStateContext;
import org.apache.storm.cluster.ClusterUtils;
import org.apache.storm.cluster.IStateStorage;
import org.apache.storm.cluster.StateStorageFactory;
import org.apache.storm.generated.StormBase;
import org.apache.storm.generated.TopologyStatus;
import org.apache.storm.utils.Utils;

/** Replaces ZooKeeper, from which a worker only needs to read whether its topology is active. */
public final class ZooKeeperStandIn implements StateStorageFactory {
    private static final Map<String, byte[]> ZNODES = new ConcurrentHashMap<>();

    /** Sets a topology's status. A running worker sees the change at its next {@code refreshStormActive}. */
    public static void setStatus(String topologyId, TopologyStatus status) {
        StormBase base = new StormBase(topologyId, status, 1);
        base.set_component_debug(new HashMap<>());
        ZNODES.put(ClusterUtils.stormPath(topologyId), Utils.serialize(base));
    }

    @Override
    public IStateStorage mkStore(Map<String, Object> conf, Map<String, Object> login, ClusterStateContext context) {
        Class<?>[] types = {IStateStorage.class};
        return (IStateStorage) Proxy.newProxyInstance(getClass().getClassLoader(), types, ZooKeeperStandIn::answer);
    }

    private static Object answer(Object storage, Method method, Object[] args) {
        Class<?> type = method.getReturnType();
        if (type == byte[].class) {
            return ZNODES.get(args[0]);
        }
        if (type == boolean.class) {
            return false;
        }
        return type == List.class ? new ArrayList<>() : null;
    }
}
