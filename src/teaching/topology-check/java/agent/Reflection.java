package stormlab.check;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/** Reaches into libraries that the agent is not compiled with, and whose versions differ. */
final class Reflection {
    private Reflection() {}

    /** Returns null if the object is null, or if neither its class nor a superclass has one of these fields. */
    static Object findValue(Object object, String... names) {
        for (Class<?> type = object == null ? null : object.getClass(); type != null; type = type.getSuperclass())
            for (Field field : type.getDeclaredFields())
                for (String name : names) if (field.getName().equals(name)) return Json.read(field, object);
        return null;
    }

    /** Returns null if the object has no public method with this name and number of parameters. */
    static Method findMethod(Object object, String name, int parameters) {
        for (Method method : object.getClass().getMethods())
            if (method.getName().equals(name) && method.getParameterCount() == parameters) return method;
        return null;
    }

    /** Throws what the method throws. */
    static Object call(Object object, String name, Object... args) throws Exception {
        Method method = findMethod(object, name, args.length);
        if (method == null) throw new NoSuchMethodException(object.getClass().getName() + "." + name);
        method.setAccessible(true);
        try {
            return method.invoke(object, args);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause() instanceof Exception ? (Exception) thrown.getCause() : thrown;
        }
    }
}
