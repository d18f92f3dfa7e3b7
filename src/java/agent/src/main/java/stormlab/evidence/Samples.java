package stormlab.evidence;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import stormlab.channel.Json;
import stormlab.reflect.Reflection;

/** Abridges tuples and a bolt's maps, so that they fit into a heartbeat. samples.ts has the same limits. */
final class Samples {
    static final int ROWS_MAX = 32;
    private static final int COLUMNS_MAX = 6;
    private static final int TABLES_MAX = 3;
    private static final int CHARS_MAX = 24;

    private Samples() {}

    static List<Object> toRow(List<Object> values) {
        return values.stream().limit(COLUMNS_MAX).map(Samples::toCell).collect(Collectors.toList());
    }

    /** Returns the {@code tables} of task-evidence.ts. It runs on another thread than the bolt. */
    static List<Object> readTables(Object component, Set<String> totals) {
        List<Object> tables = new ArrayList<>();
        for (Field field : Reflection.listFields(component)) {
            if (Modifier.isStatic(field.getModifiers()) || tables.size() == TABLES_MAX) {
                continue;
            }
            try {
                List<Object> entries = listEntries(Reflection.read(field, component));
                if (!entries.isEmpty()) {
                    tables.add(Json.object("isTotal", totals.contains(field.getName()), "entries", entries));
                }
            } catch (RuntimeException changedMeanwhile) {
                // A later report will have this table.
            }
        }
        return tables;
    }

    /** Reads only classes that a reader cannot disturb, unlike a WeakHashMap or a library's cache. */
    private static List<Object> listEntries(Object table) {
        Stream<Object> entries = Stream.empty();
        if (table instanceof HashMap || table instanceof TreeMap || table instanceof ConcurrentMap) {
            Map<?, ?> map = (Map<?, ?>) table;
            entries = map.entrySet().stream().map(each -> toEntry(each.getKey(), each.getValue()));
        } else if (table instanceof HashSet || table instanceof TreeSet) {
            entries = ((Set<?>) table).stream().map(key -> toEntry(key, null));
        }
        return entries.limit(ROWS_MAX).collect(Collectors.toList());
    }

    private static List<Object> toEntry(Object key, Object value) {
        return Arrays.asList(toCell(key), toCell(value));
    }

    private static Object toCell(Object value) {
        if (value instanceof Number && !Reflection.isFromJar(value.getClass())) {
            return ((Number) value).doubleValue();
        }
        if (!(value instanceof String || value instanceof Boolean || value instanceof Character)) {
            return value instanceof Enum ? ((Enum<?>) value).name() : null;
        }
        String text = value.toString();
        return text.length() <= CHARS_MAX
                ? text
                : text.substring(0, CHARS_MAX) + "\u2026" + Integer.toHexString(text.hashCode());
    }
}
