package stormlab.standins;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.storm.generated.ClusterSummary;
import org.apache.storm.generated.KillOptions;
import org.apache.storm.generated.Nimbus;
import org.apache.storm.generated.NotAliveException;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.generated.SubmitOptions;
import org.apache.storm.thrift.TException;
import org.apache.storm.utils.NimbusClient;
import org.apache.storm.utils.Utils;
import org.apache.storm.utils.WrappedNotAliveException;

/** Replaces nimbus for StormSubmitter and {@code LocalCluster}. By default it responds like an empty cluster. */
public abstract class NimbusStandIn {
    private static volatile NimbusStandIn installed;

    public static NimbusStandIn get() {
        return installed;
    }

    /** Installs this stand-in only for LocalCluster. StormSubmitter still reaches the real nimbus. */
    public final void installForLocalCluster() {
        installed = this;
    }

    /** Installs this stand-in for all nimbus clients in this process, so that the program cannot reach a cluster. */
    public final void install() {
        installForLocalCluster();
        Class<?>[] types = {Nimbus.Iface.class};
        Object nimbus = Proxy.newProxyInstance(
                getClass().getClassLoader(), types, (proxy, method, args) -> answer(method, args));
        new NimbusClient.LocalOverride((Nimbus.Iface) nimbus);
    }

    /** Handles a submitted topology. The options may be null. */
    public abstract void submit(String name, Map<String, Object> conf, StormTopology topology, SubmitOptions options)
            throws TException;

    public void kill(String name, KillOptions options) throws TException {
        throw new WrappedNotAliveException(name + " is not alive");
    }

    /** Called when the program creates a LocalCluster. */
    public void openCluster() {}

    public void closeCluster() {}

    /** Handles a call of {@code Nimbus.Iface}. */
    protected Object answer(Method method, Object[] args) throws TException {
        Class<?> type = method.getReturnType();
        if (method.getName().startsWith("submitTopology")) {
            // The parameters are those of Nimbus.Iface. The second one names the uploaded jar.
            String name = (String) args[0];
            Map<String, Object> conf = Utils.parseJson((String) args[2]);
            StormTopology topology = (StormTopology) args[3];
            SubmitOptions options = method.getName().endsWith("WithOpts") ? (SubmitOptions) args[4] : null;
            submit(name, conf, topology, options);
        }
        if (Arrays.asList(method.getExceptionTypes()).contains(NotAliveException.class)) {
            throw new NotAliveException(args[0] + " is not alive");
        }
        if (type == ClusterSummary.class) {
            return new ClusterSummary(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
        if (type == boolean.class) {
            return true;
        }
        if (type == String.class) {
            return "";
        }
        return type == List.class ? new ArrayList<>() : null;
    }
}
