package org.example;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.storm.trident.state.OpaqueValue;
import org.apache.storm.trident.state.map.IBackingMap;

/** Trident asks a database only to read and to write many keys at once. Trident 只要求数据库能一次读取或写入多个键。 */
public class CheckpointMap<T> implements IBackingMap<T> {
    private final Checkpoint checkpoint;
    private final Function<T, String> format;
    private final Function<String, T> parse;

    /** A value is a count. 值就是计数。 */
    public static CheckpointMap<Long> ofCounts(String file) {
        return new CheckpointMap<>(file, String::valueOf, Long::valueOf);
    }

    /**
     * A value is the number of a batch, the count after it, and the count before it.
     * 值有三项：批次编号、这一批之后的计数、之前的计数。
     */
    @SuppressWarnings("rawtypes")
    public static CheckpointMap<OpaqueValue> ofOpaqueValues(String file) {
        return new CheckpointMap<>(file, value -> value.getCurrTxid() + " " + value.getCurr() + " " + value.getPrev(), text -> {
            String[] parts = text.split(" ");
            return new OpaqueValue<>(Long.valueOf(parts[0]), Long.valueOf(parts[1]), parts[2].equals("null") ? null : Long.valueOf(parts[2]));
        });
    }

    private CheckpointMap(String file, Function<T, String> format, Function<String, T> parse) {
        this.checkpoint = Checkpoint.open(file);
        this.format = format;
        this.parse = parse;
    }

    @Override
    public List<T> multiGet(List<List<Object>> keys) {
        List<T> values = new ArrayList<>();
        for (List<Object> key : keys) {
            String text = checkpoint.readText(key.toString());
            values.add(text == null ? null : parse.apply(text));
        }
        return values;
    }

    @Override
    public void multiPut(List<List<Object>> keys, List<T> values) {
        Map<String, String> changes = new HashMap<>();
        for (int index = 0; index < keys.size(); index++) {
            changes.put(keys.get(index).toString(), format.apply(values.get(index)));
        }
        checkpoint.writeAll(changes);
    }
}
