package stormlab.check;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.serialization.DefaultKryoFactory;
import org.apache.storm.serialization.IKryoDecorator;
import org.apache.storm.serialization.SerializableSerializer;
import org.apache.storm.serialization.SerializationFactory;
import org.apache.storm.utils.ReflectionUtils;
import org.apache.storm.utils.Utils;

/** A Kryo factory that loads tuple value classes from the worker's class loader. Storm searches only the class path. */
@SuppressWarnings({"rawtypes", "unchecked"})
public final class WarmKryoFactory extends DefaultKryoFactory {
    private static final String REGISTER = "storm-lab.kryo.register";
    private static final String DECORATORS = "storm-lab.kryo.decorators";

    /** Installs this factory, unless the topology configures its own. */
    static void install(Map<String, Object> conf) {
        if (!conf.replace(
                Config.TOPOLOGY_KRYO_FACTORY, DefaultKryoFactory.class.getName(), WarmKryoFactory.class.getName())) {
            return;
        }
        conf.put(REGISTER, conf.remove(Config.TOPOLOGY_KRYO_REGISTER));
        conf.put(DECORATORS, conf.remove(Config.TOPOLOGY_KRYO_DECORATORS));
    }

    @Override
    public Kryo getKryo(Map<String, Object> conf) {
        Kryo kryo = new KryoSerializableDefault() {
            @Override
            public Serializer getDefaultSerializer(Class type) {
                Serializer serializer = super.getDefaultSerializer(type);
                return serializer instanceof SerializableSerializer ? new JavaSerializer() : serializer;
            }
        };
        kryo.setClassLoader(Thread.currentThread().getContextClassLoader());
        kryo.setRegistrationRequired(!(Boolean) conf.get(Config.TOPOLOGY_FALL_BACK_ON_JAVA_SERIALIZATION));
        kryo.setReferences(false);
        return kryo;
    }

    @Override
    public void preRegister(Kryo kryo, Map<String, Object> conf) {
        Map<String, String> serializers = (Map<String, String>) callStorm("normalizeKryoRegister", conf.get(REGISTER));
        serializers.forEach((name, serializer) -> {
            Class<?> type = load(kryo, name);
            if (serializer == null) {
                kryo.register(type);
            } else {
                kryo.register(type, (Serializer)
                        callStorm("resolveSerializerInstance", kryo, type, load(kryo, serializer), conf));
            }
        });
    }

    @Override
    public void postDecorate(Kryo kryo, Map<String, Object> conf) {
        for (String name : (List<String>) conf.get(DECORATORS)) {
            ((IKryoDecorator) ReflectionUtils.newInstance(load(kryo, name))).decorate(kryo);
        }
    }

    private static Class<?> load(Kryo kryo, String name) {
        try {
            return Class.forName(name, true, kryo.getClassLoader());
        } catch (ClassNotFoundException thrown) {
            throw new IllegalStateException(thrown);
        }
    }

    /** Calls a private method of SerializationFactory, so that registrations are interpreted exactly as in Storm. */
    private static Object callStorm(String name, Object... args) {
        try {
            for (Method method : SerializationFactory.class.getDeclaredMethods()) {
                if (!method.getName().equals(name)) {
                    continue;
                }
                method.setAccessible(true);
                return method.invoke(null, args);
            }
            throw new NoSuchMethodException(name);
        } catch (ReflectiveOperationException thrown) {
            throw new IllegalStateException(thrown);
        }
    }

    private static final class JavaSerializer extends SerializableSerializer {
        @Override
        public Object read(Kryo kryo, Input input, Class type) {
            return Utils.javaDeserialize(input.readBytes(input.readInt()), Object.class);
        }
    }
}
