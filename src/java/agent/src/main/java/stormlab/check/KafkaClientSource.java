package stormlab.check;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.storm.utils.Utils;
import stormlab.channel.Json;
import stormlab.reflect.Reflection;

/** The config of a spout of storm-kafka-client. Source: KafkaSpoutConfig and KafkaSpout of 1.1.1, 1.2.2 and 2.8.3. */
final class KafkaClientSource extends KafkaSource {
    private final Object config;
    private final Map<?, ?> properties;
    private final Object translator;

    /** The spout's processing guarantee, or null before storm-kafka-client 1.2. */
    private final Object guarantee;

    /** The deserializers, under the names "key" and "value". */
    private final Map<String, Object> deserializers = new HashMap<>();

    KafkaClientSource(Object config) {
        this.config = config;
        properties = (Map<?, ?>) Reflection.findValue(config, "kafkaProps");
        translator = Reflection.findValue(config, "translator");
        guarantee = Reflection.findValue(config, "processingGuarantee");
    }

    @Override
    Map<String, Object> describe() {
        Object subscription = Reflection.findValue(config, "subscription", "topicFilter");
        Object filter = Reflection.findValue(subscription, "partitionFilter");
        // A pattern subscription has no list of topic names.
        Object topics = Reflection.findValue(filter == null ? subscription : filter, "topics");
        Object servers = properties.get("bootstrap.servers");
        if (translator == null || servers == null || !(topics instanceof Collection)) {
            return null;
        }
        if (servers instanceof Collection) {
            servers = ((Collection<?>) servers).stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        String isolationLevel =
                "read_committed".equals(properties.get("isolation.level")) ? "read_committed" : "read_uncommitted";
        return Json.object("brokers", servers, "topics", topics, "isolationLevel", isolationLevel);
    }

    @Override
    @SuppressWarnings("unchecked")
    List<List<Object>> translate(String topic, int partition, long offset, byte[] key, byte[] value) throws Exception {
        Object record = loadClass("org.apache.kafka.clients.consumer.ConsumerRecord")
                .getConstructor(String.class, int.class, long.class, Object.class, Object.class)
                .newInstance(
                        topic, partition, offset, deserialize("key", topic, key), deserialize("value", topic, value));
        List<Object> values = (List<Object>) Reflection.call(translator, "apply", record);
        return values == null ? Collections.emptyList() : Collections.singletonList(values);
    }

    private Object deserialize(String part, String topic, byte[] bytes) throws Exception {
        if (bytes == null) {
            return null;
        }
        if (!deserializers.containsKey(part)) {
            deserializers.put(part, createDeserializer(part));
        }
        return Reflection.call(deserializers.get(part), "deserialize", topic, bytes);
    }

    private Object createDeserializer(String part) throws Exception {
        Object given = Reflection.findValue(config, part + "Des");
        if (given != null) {
            return given;
        }
        Object named = Reflection.findValue(config, part + "DesClazz");
        if (named == null) {
            named = properties.get(part + ".deserializer");
        }
        Object deserializer = (named instanceof Class ? (Class<?>) named : loadClass(String.valueOf(named)))
                .getConstructor()
                .newInstance();
        Reflection.call(deserializer, "configure", properties, part.equals("key"));
        return deserializer;
    }

    private Class<?> loadClass(String name) throws ClassNotFoundException {
        return Class.forName(name, true, config.getClass().getClassLoader());
    }

    @Override
    String getStream(List<Object> values) {
        String stream = values.getClass().getName().endsWith(".KafkaTuple")
                ? (String) Reflection.findValue(values, "stream")
                : null;
        return stream == null ? Utils.DEFAULT_STREAM_ID : stream;
    }

    @Override
    boolean isTracking() {
        if (guarantee != null) {
            return guarantee.toString().equals("AT_LEAST_ONCE");
        }
        return !"true".equals(String.valueOf(properties.get("enable.auto.commit")));
    }

    @Override
    int getRetriesMax() {
        Object limit = Reflection.findValue(Reflection.findValue(config, "retryService"), "maxRetries");
        return limit instanceof Integer ? (Integer) limit : Integer.MAX_VALUE;
    }

    /** Since 1.2, LATEST applies only at a topology's first start. */
    @Override
    boolean skipsAtRestart() {
        return guarantee == null
                && String.valueOf(Reflection.findValue(config, "firstPollOffsetStrategy"))
                        .equals("LATEST");
    }
}
