package stormlab.bridge;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;

/**
 * Reads and writes values as json-simple does, which Storm used up to 2.5. Since 2.6 it uses json-smart.
 *
 * <p>Source: generated values on Storm 1.1.1; see test/interop/client/old-values.test.ts.
 */
public final class OldJson {
    private OldJson() {}

    /** Returns a copy of a value that json-smart has parsed, in which every number is a Long or a Double. */
    @SuppressWarnings("unchecked")
    public static <T> T convert(T parsed) {
        return (T) mapLeaves(parsed, OldJson::convertNumber);
    }

    /**
     * Converts the metadata of a Trident spout if Storm has read it from ZooKeeper. Otherwise it is the spout's own
     * object, which must not change.
     */
    public static Object convertMetadata(Object metadata) {
        return StormJson.isParsed(metadata) ? convert(metadata) : metadata;
    }

    /** Replaces a cast of metadata to Long. Only the cast tells a stored number from the spout's own Integer. */
    public static Long castMetadata(Object metadata) {
        return (Long) convertNumber(metadata);
    }

    /** Copies the lists and maps in a value, and applies {@code change} to everything else. */
    static Object mapLeaves(Object value, UnaryOperator<Object> change) {
        if (value instanceof List) {
            List<Object> copy = new JsonList();
            ((List<?>) value).forEach(item -> copy.add(mapLeaves(item, change)));
            return copy;
        }
        if (value instanceof Map) {
            Map<Object, Object> copy = new JsonMap();
            ((Map<?, ?>) value).forEach((key, item) -> copy.put(key, mapLeaves(item, change)));
            return copy;
        }
        return change.apply(value);
    }

    /** Writes a value. One that JSON has no form for is written with {@code toString}, without quotes. */
    static String format(Object value) {
        if (value instanceof Map) {
            StringJoiner text = new StringJoiner(",", "{", "}");
            ((Map<?, ?>) value).forEach((key, item) -> text.add(format(String.valueOf(key)) + ":" + format(item)));
            return text.toString();
        }
        if (value instanceof List) {
            StringJoiner text = new StringJoiner(",", "[", "]");
            ((List<?>) value).forEach(item -> text.add(format(item)));
            return text.toString();
        }
        if ((value instanceof Double || value instanceof Float) && !Double.isFinite(((Number) value).doubleValue())) {
            return "null";
        }
        return value instanceof String ? StormJson.quote((String) value) : String.valueOf(value);
    }

    private static Object convertNumber(Object value) {
        if (value instanceof Integer) {
            return ((Integer) value).longValue();
        }
        return value instanceof BigDecimal ? (Object) ((BigDecimal) value).doubleValue() : value;
    }

    /** Like json-simple's list, it prints as JSON. Programs use that to store or return what a subprocess emits. */
    private static final class JsonList extends ArrayList<Object> {
        private static final long serialVersionUID = 1;

        @Override
        public String toString() {
            return format(this);
        }
    }

    /** Like json-simple's map, it prints as JSON. */
    private static final class JsonMap extends HashMap<Object, Object> {
        private static final long serialVersionUID = 1;

        @Override
        public String toString() {
            return format(this);
        }
    }
}
