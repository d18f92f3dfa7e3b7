package stormlab.bridge;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;

/** Uses Storm's own JSON library by reflection, because it is json-simple up to Storm 2.5 and json-smart since 2.6. */
final class StormJson {
    private static final Class<?> JSON_AWARE = load("JSONAware");
    private static final Method TO_JSON = findToJson();

    private StormJson() {}

    /** Returns true for a list or a map that the library has parsed. */
    static boolean isParsed(Object value) {
        return JSON_AWARE.isInstance(value);
    }

    /** Returns the text as a JSON string. Both libraries escape it in the same way. */
    static String quote(String text) {
        try {
            return (String) TO_JSON.invoke(null, text);
        } catch (ReflectiveOperationException thrown) {
            throw new IllegalStateException("Storm's JSON library cannot write a string", thrown);
        }
    }

    /** Returns a view of the list that the library writes as {@code json}. */
    static Object withJson(List<?> list, String json) {
        InvocationHandler handler =
                (proxy, method, args) -> method.getDeclaringClass() == JSON_AWARE ? json : method.invoke(list, args);
        return Proxy.newProxyInstance(JSON_AWARE.getClassLoader(), new Class<?>[] {List.class, JSON_AWARE}, handler);
    }

    private static Method findToJson() {
        try {
            return load("JSONValue").getMethod("toJSONString", Object.class);
        } catch (NoSuchMethodException missing) {
            throw new IllegalStateException("Storm's JSON library has no toJSONString", missing);
        }
    }

    private static Class<?> load(String name) {
        for (String library : new String[] {"net.minidev.json", "org.json.simple"}) {
            try {
                return Class.forName("org.apache.storm.shade." + library + "." + name);
            } catch (ClassNotFoundException missing) {
                // Try the other library.
            }
        }
        throw new IllegalStateException("this version of Storm has neither json-smart nor json-simple");
    }
}
