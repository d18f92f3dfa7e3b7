package stormlab.check;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.storm.task.TopologyContext;
import stormlab.reflect.Reflection;

/** The config of a Storm Kafka spout, as a check needs it: the topics to read, and how a record becomes tuples. */
abstract class KafkaSource {
    /** The spout classes that a check replaces. Their subclasses are not replaced. */
    private static final String SPOUTS = "(org\\.apache\\.)?storm\\.kafka\\.(spout\\.)?"
            + "(KafkaSpout|trident\\.(KafkaTridentSpout(Opaque|Transactional)"
            + "|(Opaque|Transactional)TridentKafkaSpout))";

    private static final String[] CONFIG_FIELDS = {"kafkaSpoutConfig", "_spoutConfig", "_config"};

    /** True means that a replayed batch may have other records. */
    boolean isOpaque;

    /** Returns the spout's source, or null if the object is not a Kafka spout that a check can replace. */
    static KafkaSource find(Object spout) {
        if (spout == null || !spout.getClass().getName().matches(SPOUTS)) {
            return null;
        }
        Object manager = Reflection.findValue(spout, "kafkaManager");
        Object config = Reflection.findValue(manager == null ? spout : manager, CONFIG_FIELDS);
        if (config == null) {
            return null;
        }
        KafkaSource source = spout.getClass().getName().contains(".spout.")
                ? new KafkaClientSource(config)
                : new StormKafkaSource(config);
        source.isOpaque = spout.getClass().getName().contains("Opaque");
        return source.describe() == null ? null : source;
    }

    /** Returns the {@code kafka} of a CapturedComponent in messages.ts. */
    static Object describe(Object spout) {
        KafkaSource source = find(spout);
        if (source != null) {
            return source.describe();
        }
        for (Class<?> type = spout == null ? null : spout.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().matches(SPOUTS)) {
                return "unknown";
            }
        }
        return null;
    }

    /**
     * Returns the KafkaOutline of messages.ts. Null means that the config has a setting that a check does not support.
     */
    abstract Map<String, Object> describe();

    /** Runs the user's deserializers, scheme or translator. A missing key or value is null. */
    abstract List<List<Object>> translate(String topic, int partition, long offset, byte[] key, byte[] value)
            throws Exception;

    abstract String getStream(List<Object> values);

    /** Returns whether the spout waits for acks. */
    abstract boolean isTracking();

    /** Returns the maximum number of retries for a failed tuple. */
    abstract int getRetriesMax();

    /** True means that after each restart, the spout begins at the end of its topics. */
    abstract boolean skipsAtRestart();

    /** Returns the recorded partitions of this task. */
    final List<Partition> readPartitions(TopologyContext context) {
        List<Map<String, Object>> all = Scenario.current().getKafkaPartitions(context.getThisComponentId());
        int tasks = context.getComponentTasks(context.getThisComponentId()).size();
        List<Partition> own = new ArrayList<>();
        for (int index = context.getThisTaskIndex(); index < all.size(); index += tasks) {
            own.add(readPartition(all.get(index), "kafka/" + context.getThisComponentId() + "/" + index));
        }
        return own;
    }

    private Partition readPartition(Map<?, ?> recorded, String storeKey) {
        String topic = (String) recorded.get("topic");
        int number = ((Number) recorded.get("partition")).intValue();
        Partition partition = new Partition(storeKey);
        for (Object each : (List<?>) recorded.get("records")) {
            Map<?, ?> record = (Map<?, ?>) each;
            long offset = ((Number) record.get("offset")).longValue();
            List<List<Object>> tuples;
            try {
                tuples = translate(topic, number, offset, decode(record.get("key")), decode(record.get("value")));
            } catch (Exception thrown) {
                throw thrown instanceof RuntimeException ? (RuntimeException) thrown : new RuntimeException(thrown);
            }
            for (int i = 0; i < tuples.size(); i++) {
                partition.ids.add(topic + "-" + number + "@" + offset + (i == 0 ? "" : "/" + i));
            }
            partition.tuples.addAll(tuples);
        }
        return partition;
    }

    private static byte[] decode(Object base64) {
        return base64 == null ? null : Base64.getDecoder().decode((String) base64);
    }

    /** The tuples of one partition, and their message ids. */
    static final class Partition {
        /** The RunStore key of the partition's position. */
        final String storeKey;

        final List<List<Object>> tuples = new ArrayList<>();
        final List<String> ids = new ArrayList<>();

        Partition(String storeKey) {
            this.storeKey = storeKey;
        }
    }
}
