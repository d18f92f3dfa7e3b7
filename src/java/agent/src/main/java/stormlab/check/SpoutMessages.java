package stormlab.check;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.storm.utils.Utils;
import stormlab.channel.Json;

/**
 * Numbers the messages of a spout task, and distinguishes replays from new messages by the rules in runner.ts. Not
 * thread-safe.
 */
final class SpoutMessages {
    /** The first emit of each message. */
    private final List<Emit> messages = new ArrayList<>();

    /** The user's own values of each message, as JSON. */
    private final List<String> texts = new ArrayList<>();

    /** The individual values of each message, each as JSON. */
    private final List<List<String>> columns = new ArrayList<>();

    private final Map<String, Integer> indexById = new HashMap<>();

    /** The messages that have failed and were not emitted again, by their ids. */
    private final Map<String, Integer> failed = new LinkedHashMap<>();

    /** The {@code recordedInput} of this spout. Null means that it has none. */
    private final List<String> recorded;

    SpoutMessages(List<String> recorded) {
        this.recorded = recorded;
    }

    int size() {
        return messages.size();
    }

    boolean awaitsReplay() {
        return !failed.isEmpty();
    }

    void fail(String idText) {
        failed.put(idText, indexById.get(idText));
    }

    /** Numbers a new message. */
    void add(Emit emit) {
        texts.add(Json.format(emit.values));
        columns.add(formatEach(emit.values));
        messages.add(emit);
        assign(emit, messages.size() - 1);
    }

    /**
     * Matches an emit to a failed message, and returns false if it is not a replay. If the spout has continued past its
     * limit, equal values may only mean that it cycles through a few tuples.
     */
    boolean takeReplay(Emit emit, boolean hasContinued) {
        if (failed.isEmpty()) {
            return false;
        }
        String id = failed.containsKey(emit.idText) ? emit.idText : findFailed(Json.format(emit.values), hasContinued);
        if (id != null) {
            assign(emit, failed.remove(id));
        }
        return id != null;
    }

    /**
     * Returns a duplicate of a message, with an id unknown to the user's spout, or null if there is no such message.
     */
    Emit copy(int index) {
        if (index >= messages.size()) {
            return null;
        }
        Emit first = messages.get(index);
        Emit copy = new Emit(
                first.directTask, first.stream, first.values, first.id == null ? null : new CopyId(), first.idText);
        copy.index = index;
        return copy;
    }

    private String findFailed(String text, boolean hasContinued) {
        for (Map.Entry<String, Integer> each : failed.entrySet()) {
            if (!texts.get(each.getValue()).equals(text)) {
                continue;
            }
            boolean isRepeated = hasContinued
                    && texts.stream().filter(text::equals).count()
                            > Scenario.current().getLimit("repeats");
            return isRepeated ? null : each.getKey();
        }
        return null;
    }

    @SuppressWarnings("unchecked")
    private void assign(Emit emit, int index) {
        emit.index = index;
        if (emit.idText != null) {
            indexById.put(emit.idText, index);
        }
        if (recorded == null || index >= recorded.size()) {
            return;
        }
        Object[] decoded = Utils.javaDeserialize(Base64.getDecoder().decode(recorded.get(index)), Object[].class);
        emit.stream = (String) decoded[0];
        List<Object> values = new ArrayList<>((List<Object>) decoded[1]);
        List<String> first = columns.get(index);
        List<String> own = formatEach(emit.values);
        for (int i = 0; i < Math.min(values.size(), Math.min(first.size(), own.size())); i++) {
            if (!own.get(i).equals(first.get(i))) {
                values.set(i, emit.values.get(i));
            }
        }
        emit.values = values;
    }

    private static List<String> formatEach(List<Object> values) {
        List<String> all = new ArrayList<>();
        for (Object value : values) {
            all.add(Json.format(value));
        }
        return all;
    }

    /** The message id of a copy. */
    static final class CopyId {}

    /** A call of a spout's collector. */
    static final class Emit {
        /** The target task of a direct emit, or null. */
        final Integer directTask;

        final Object id;

        /** The message id as text, captured at the emit because the id object may change before the ack. */
        final String idText;

        String stream;
        List<Object> values;

        /** The index of the emitted message. */
        int index;

        Emit(Integer directTask, String stream, List<Object> values, Object id, String idText) {
            this.directTask = directTask;
            this.stream = stream;
            this.values = new ArrayList<>(values);
            this.id = id;
            this.idText = idText;
        }

        /**
         * Returns the stream and the values for {@code recordedInput}. Null means that Java cannot serialize a value.
         */
        String encode() {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream output = new ObjectOutputStream(bytes)) {
                output.writeObject(new Object[] {stream, values});
            } catch (IOException | RuntimeException thrown) {
                return null;
            }
            return Base64.getEncoder().encodeToString(bytes.toByteArray());
        }
    }
}
