package stormlab.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import stormlab.channel.Channel;

/**
 * A key-value store that survives worker kills within a run. storm-lab holds the data, and sends it to each new worker.
 * Only one task may use a key.
 */
public final class RunStore {
    private static final Map<String, String> TEXTS = new ConcurrentSkipListMap<>();

    private RunStore() {}

    static void load(Map<String, String> texts) {
        TEXTS.clear();
        TEXTS.putAll(texts);
    }

    public static String get(String key) {
        return TEXTS.get(key);
    }

    /** Stores a value. Null removes the key. */
    public static void put(String key, String text) {
        if (text == null) {
            TEXTS.remove(key);
        } else {
            TEXTS.put(key, text);
        }
        Channel.send("onPut", key, text);
    }

    /** Returns the keys that have this prefix, with the prefix removed. */
    public static List<String> list(String prefix) {
        List<String> rests = new ArrayList<>();
        for (String key : TEXTS.keySet()) {
            if (key.startsWith(prefix)) {
                rests.add(key.substring(prefix.length()));
            }
        }
        return rests;
    }
}
