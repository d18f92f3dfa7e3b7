import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads and writes the values of tuples. ../values.ts is the counterpart. */
public final class Json {
    private static final long SAFE_INTEGER_MAX = (1L << 53) - 1;

    public static Object decode(JsonNode node) {
        if (node.isNull()) return null;
        if (node.isBoolean()) return node.booleanValue();
        if (node.isIntegralNumber()) return node.longValue();
        if (node.isNumber()) return node.doubleValue();
        if (node.isTextual()) return node.textValue();
        if (node.isArray()) return decodeList(node);
        if (node.has("long")) return Long.valueOf(node.get("long").textValue());
        if (node.has("double")) return Double.valueOf(node.get("double").textValue());
        if (node.has("set")) return new LinkedHashSet<>(decodeList(node.get("set")));
        Map<Object, Object> map = new LinkedHashMap<>();
        for (JsonNode entry : node.elements().next()) map.put(decode(entry.get(0)), decode(entry.get(1)));
        return map;
    }

    public static List<Object> decodeList(JsonNode node) {
        List<Object> list = new ArrayList<>();
        for (JsonNode item : node) list.add(decode(item));
        return list;
    }

    public static List<String> readStrings(JsonNode node) {
        List<String> list = new ArrayList<>();
        for (JsonNode item : node) list.add(item.textValue());
        return list;
    }

    public static Object encode(Object value) {
        if (value instanceof Long whole && (whole > SAFE_INTEGER_MAX || whole < -SAFE_INTEGER_MAX)) {
            return Map.of("long", whole.toString());
        }
        if (value instanceof Double number && !Double.isFinite(number)) return Map.of("double", number.toString());
        if (value instanceof Set<?> set) return Map.of("set", encodeAll(set));
        if (value instanceof List<?> list) return encodeAll(list);
        if (!(value instanceof Map<?, ?> map)) return value;
        List<Object> entries = new ArrayList<>();
        map.forEach((key, item) -> entries.add(Arrays.asList(encode(key), encode(item))));
        return Map.of("map", entries);
    }

    /** Makes a JSON object of names and values in turn. Unlike with Map.of, a value may be null. */
    public static Map<String, Object> createObject(Object... namesAndValues) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) object.put((String) namesAndValues[i], namesAndValues[i + 1]);
        return object;
    }

    private static List<Object> encodeAll(Iterable<?> items) {
        List<Object> list = new ArrayList<>();
        for (Object item : items) list.add(encode(item));
        return list;
    }
}
