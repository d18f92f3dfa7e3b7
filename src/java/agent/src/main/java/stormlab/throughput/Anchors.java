package stormlab.throughput;

import java.lang.reflect.Field;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.storm.tuple.MessageId;
import stormlab.reflect.Reflection;

/**
 * Replaces the HashMap in a tuple's MessageId, which nearly always has one entry. It is a fifth of the size.
 *
 * <p>This class never reaches a program's code, a state or another worker: Storm serializes a MessageId entry by entry,
 * and its public getter returns a HashMap.
 */
public final class Anchors extends AbstractMap<Long, Long> {
    private static final Field OF_MESSAGE_ID = Reflection.open(MessageId.class, "anchorsToIds");

    private Long root;
    private Long edge;

    /** All entries, once there is a second one. */
    private Map<Long, Long> all;

    /** Replaces {@code MessageId.getAnchorsToIds} in Storm's collector. */
    @SuppressWarnings("unchecked")
    public static Map<Long, Long> read(MessageId id) throws IllegalAccessException {
        return (Map<Long, Long>) OF_MESSAGE_ID.get(id);
    }

    /** Receives the result of {@code MessageId.getAnchorsToIds} for any other caller, who may change or store it. */
    public static Map<Long, Long> expose(Map<Long, Long> anchors, MessageId id) throws IllegalAccessException {
        if (!(anchors instanceof Anchors)) {
            return anchors;
        }
        Map<Long, Long> plain = ((Anchors) anchors).expand();
        OF_MESSAGE_ID.set(id, plain);
        return plain;
    }

    @Override
    public Long get(Object key) {
        if (all != null) {
            return all.get(key);
        }
        return root != null && root.equals(key) ? edge : null;
    }

    @Override
    public Long put(Long key, Long value) {
        if (all != null || (root != null && !root.equals(key))) {
            return expand().put(key, value);
        }
        Long before = edge;
        root = key;
        edge = value;
        return before;
    }

    @Override
    public int size() {
        if (all != null) {
            return all.size();
        }
        return root == null ? 0 : 1;
    }

    @Override
    public Set<Long> keySet() {
        if (all != null) {
            return all.keySet();
        }
        return root == null ? Collections.emptySet() : Collections.singleton(root);
    }

    @Override
    public Set<Entry<Long, Long>> entrySet() {
        if (all != null) {
            return all.entrySet();
        }
        return root == null ? Collections.emptySet() : Collections.singleton(new SimpleImmutableEntry<>(root, edge));
    }

    private Map<Long, Long> expand() {
        if (all == null) {
            Map<Long, Long> entries = new HashMap<>();
            entries.putAll(this);
            all = entries;
        }
        return all;
    }
}
