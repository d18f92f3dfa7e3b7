package stormlab.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads and writes fields, and calls methods, ignoring access modifiers. A missing field throws IllegalStateException.
 */
public final class Reflection {
    private Reflection() {}

    /** Reads a field that the object's own class declares. */
    public static <T> T get(Object object, String name) {
        return get(object.getClass(), object, name);
    }

    /** Reads a field that {@code owner} declares. The object is null for a static field. */
    @SuppressWarnings("unchecked")
    public static <T> T get(Class<?> owner, Object object, String name) {
        return (T) read(findField(owner, name), object);
    }

    /** Writes a field that the object's own class declares. */
    public static void set(Object object, String name, Object value) {
        set(object.getClass(), object, name, value);
    }

    /** Writes a field that {@code owner} declares. */
    public static void set(Class<?> owner, Object object, String name, Object value) {
        Field field = findField(owner, name);
        try {
            field.setAccessible(true);
            field.set(object, value);
        } catch (IllegalAccessException thrown) {
            throw new IllegalStateException(thrown);
        }
    }

    /** Returns an accessible field that {@code owner} declares, for code that reads it often. */
    public static Field open(Class<?> owner, String name) {
        Field field = findField(owner, name);
        field.setAccessible(true);
        return field;
    }

    /** Reads one of the fields of {@link #listFields}. */
    public static Object read(Field field, Object object) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (IllegalAccessException thrown) {
            throw new IllegalStateException(thrown);
        }
    }

    /** Returns the object's fields, static ones too, except those that Java's own classes declare. */
    public static List<Field> listFields(Object object) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> type = object.getClass(); isFromJar(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!field.isSynthetic()) {
                    fields.add(field);
                }
            }
        }
        return fields;
    }

    /** Returns false for JDK classes. A check may load the user's classes in a child of this class's loader. */
    public static boolean isFromJar(Class<?> type) {
        ClassLoader own = Reflection.class.getClassLoader();
        ClassLoader loader = type.getClassLoader();
        return loader == own || (loader != null && loader.getParent() == own);
    }

    /** Reads a declared or inherited field with one of these names. Returns null if it or the object is missing. */
    public static Object findValue(Object object, String... names) {
        for (Class<?> type = object == null ? null : object.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (Arrays.asList(names).contains(field.getName())) {
                    return read(field, object);
                }
            }
        }
        return null;
    }

    /** Returns the public method with this name and number of parameters, or null. */
    public static Method findMethod(Object object, String name, int parameters) {
        for (Method method : object.getClass().getMethods()) {
            if (method.getName().equals(name) && method.getParameterCount() == parameters) {
                return method;
            }
        }
        return null;
    }

    /** Calls a method by name, and propagates its exceptions. */
    public static Object call(Object object, String name, Object... args) throws Exception {
        Method method = findMethod(object, name, args.length);
        if (method == null) {
            throw new NoSuchMethodException(object.getClass().getName() + "." + name);
        }
        method.setAccessible(true);
        try {
            return method.invoke(object, args);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause() instanceof Exception ? (Exception) thrown.getCause() : thrown;
        }
    }

    /** Calls a method that {@code owner} declares, by its name and number of parameters. Rethrows what it throws. */
    public static Object callDeclared(Class<?> owner, Object object, String name, Object... args) throws Exception {
        Method method = Arrays.stream(owner.getDeclaredMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == args.length)
                .findFirst()
                .orElseThrow(() -> new NoSuchMethodException(owner.getName() + "." + name));
        method.setAccessible(true);
        try {
            return method.invoke(object, args);
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof Error) {
                throw (Error) thrown.getCause();
            }
            throw (Exception) thrown.getCause();
        }
    }

    private static Field findField(Class<?> owner, String name) {
        try {
            return owner.getDeclaredField(name);
        } catch (NoSuchFieldException thrown) {
            throw new IllegalStateException("storm-lab does not support this version of " + owner.getName(), thrown);
        }
    }
}
