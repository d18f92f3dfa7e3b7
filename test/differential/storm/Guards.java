import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.storm.generated.Bolt;
import org.apache.storm.generated.ComponentObject;
import org.apache.storm.generated.SpoutSpec;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.spout.ISpout;
import org.apache.storm.task.IBolt;
import org.apache.storm.utils.Utils;

/** An error of a component would end the whole process, and all other runs with it. A guard gives it to the run instead. */
final class Guards {
    static void addTo(StormTopology topology, String name) {
        for (SpoutSpec spout : topology.get_spouts().values()) {
            spout.set_spout_object(wrap(spout.get_spout_object(), ISpout.class, name));
        }
        for (Bolt bolt : topology.get_bolts().values()) {
            bolt.set_bolt_object(wrap(bolt.get_bolt_object(), IBolt.class, name));
        }
    }

    private static ComponentObject wrap(ComponentObject component, Class<?> type, String name) {
        Guard guard = new Guard(Utils.getSetComponentObject(component), name);
        Object proxy = Proxy.newProxyInstance(Guards.class.getClassLoader(), new Class<?>[] {type}, guard);
        return ComponentObject.serialized_java(Utils.javaSerialize(proxy));
    }

    private record Guard(Object component, String name) implements InvocationHandler, Serializable {
        @Override
        public Object invoke(Object proxy, Method method, Object[] args) throws Exception {
            if (method.getDeclaringClass() == Object.class) return method.invoke(component, args);
            Interpreter run = Interpreter.find(name);
            boolean isStopping = method.getName().equals("cleanup") || method.getName().equals("close");
            if (!isStopping && run.error != null) return null;
            try {
                return method.invoke(component, args);
            } catch (InvocationTargetException thrown) {
                // Storm stops an executor by interrupting it.
                if (Utils.exceptionCauseIsInstanceOf(InterruptedException.class, thrown)) Thread.currentThread().interrupt();
                else if (run.error == null) run.error = thrown.getCause();
                return null;
            }
        }
    }
}
