package stormlab.channel;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.storm.tuple.Tuple;
import stormlab.reflect.Reflection;

/** Serializes any value as JSON. The output is the same in every run, so it never contains an object's address. */
public final class Json {
    /** Deeper values are truncated, since an object may refer to itself. */
    private static final int DEPTH_MAX = 8;

    /** The largest integer that is exact in JavaScript. Larger numbers are written as strings. */
    private static final long EXACT_MAX = (1L << 53) - 1;

    private Json() {}

    /** Builds a map from alternating keys and values. */
    public static Map<String, Object> object(Object... entries) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < entries.length; i += 2) {
            object.put((String) entries[i], entries[i + 1]);
        }
        return object;
    }

    /** Returns one line of JSON. */
    public static String format(Object value) {
        StringBuilder json = new StringBuilder();
        write(json, value, 0);
        return json.toString();
    }

    /** Returns a string as it is, and anything else as JSON. */
    public static String toText(Object value) {
        return value instanceof String ? (String) value : format(value);
    }

    private static void write(StringBuilder json, Object value, int depth) {
        if (value == null || value instanceof Boolean) {
            json.append(value);
        } else if (value instanceof Number) {
            writeNumber(json, (Number) value);
        } else if (value instanceof CharSequence) {
            writeText(json, value.toString());
        } else if (depth == DEPTH_MAX) {
            writeText(json, "...");
        } else if (value instanceof Map) {
            writeMap(json, (Map<?, ?>) value, depth);
        } else if (value instanceof Tuple) {
            writeTuple(json, (Tuple) value, depth);
        } else if (value instanceof Collection) {
            writeArray(json, ((Collection<?>) value).toArray(), depth);
        } else if (value.getClass().isArray()) {
            writeArray(json, value, depth);
        } else {
            writeObject(json, value, depth);
        }
    }

    private static void writeNumber(StringBuilder json, Number number) {
        double value = number.doubleValue();
        boolean isFraction = number instanceof Double || number instanceof Float;
        if (!Double.isFinite(value) || (!isFraction && Math.abs(value) > EXACT_MAX)) {
            writeText(json, number.toString());
        } else if (isFraction) {
            json.append(number);
        } else if (value == Math.rint(value)) {
            json.append(number.longValue());
        } else {
            json.append(value);
        }
    }

    private static void writeMap(StringBuilder json, Map<?, ?> map, int depth) {
        String separator = "";
        json.append('{');
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            writeText(json.append(separator), toText(entry.getKey()));
            write(json.append(':'), entry.getValue(), depth + 1);
            separator = ",";
        }
        json.append('}');
    }

    /** Writes a nested tuple, which occurs because a window emits a late tuple as a value. */
    private static void writeTuple(StringBuilder json, Tuple tuple, int depth) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (String name : tuple.getFields()) {
            values.put(name, tuple.getValueByField(name));
        }
        writeMap(json, values, depth);
    }

    private static void writeArray(StringBuilder json, Object array, int depth) {
        json.append('[');
        for (int i = 0; i < Array.getLength(array); i++) {
            write(json.append(i == 0 ? "" : ","), Array.get(array, i), depth + 1);
        }
        json.append(']');
    }

    /** Writes a user object by its fields. JDK classes hide their fields, but most have a usable {@code toString}. */
    private static void writeObject(StringBuilder json, Object value, int depth) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (Field field : Reflection.listFields(value)) {
            if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                fields.put(field.getName(), Reflection.read(field, value));
            }
        }
        if (!fields.isEmpty() && !(value instanceof Enum)) {
            writeMap(json, fields, depth);
        } else {
            writeText(json, value.toString().replace("@" + Integer.toHexString(value.hashCode()), ""));
        }
    }

    private static void writeText(StringBuilder json, String text) {
        json.append('"');
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (each == '"' || each == '\\') {
                json.append('\\').append(each);
            } else if (each < ' ') {
                json.append(String.format("\\u%04x", (int) each));
            } else {
                json.append(each);
            }
        }
        json.append('"');
    }
}
