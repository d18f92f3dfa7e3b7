package stormlab.check;

import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.storm.spout.MultiScheme;
import org.apache.storm.utils.Utils;
import stormlab.channel.Json;
import stormlab.reflect.Reflection;

/**
 * The config of a spout of storm-kafka, which finds its brokers in ZooKeeper. Source: KafkaUtils.generateTuples of
 * 0.9.6 and 1.1.1.
 */
final class StormKafkaSource extends KafkaSource {
    private final Object config;
    private final Object scheme;

    StormKafkaSource(Object config) {
        this.config = config;
        scheme = Reflection.findValue(config, "scheme");
    }

    @Override
    Map<String, Object> describe() {
        Object hosts = Reflection.findValue(config, "hosts");
        Object servers = Reflection.findValue(hosts, "brokerZkStr");
        if (servers == null || Reflection.findMethod(scheme, "deserializeMessageWithMetadata", 3) != null) {
            return null;
        }
        Object zooKeeper = Json.object("servers", servers, "path", Reflection.findValue(hosts, "brokerZkPath"));
        Object topics = Collections.singletonList(Reflection.findValue(config, "topic"));
        return Json.object("brokers", zooKeeper, "topics", topics, "isolationLevel", "read_uncommitted");
    }

    @Override
    List<List<Object>> translate(String topic, int partition, long offset, byte[] key, byte[] value) throws Exception {
        List<List<Object>> tuples = new ArrayList<>();
        Iterable<?> made = value == null ? null : (Iterable<?>) deserialize(topic, key, value);
        if (made != null) {
            for (Object values : made) {
                tuples.add(new ArrayList<>((List<?>) values));
            }
        }
        return tuples;
    }

    private Object deserialize(String topic, byte[] key, byte[] value) throws Exception {
        Method withKey = key == null ? null : Reflection.findMethod(scheme, "deserializeKeyAndValue", 2);
        if (withKey != null && withKey.getParameterTypes()[0] == byte[].class) {
            return Reflection.call(scheme, withKey.getName(), key, value);
        }
        if (withKey != null) {
            return Reflection.call(scheme, withKey.getName(), ByteBuffer.wrap(key), ByteBuffer.wrap(value));
        }
        if (Reflection.findMethod(scheme, "deserializeWithTopic", 2) != null) {
            return Reflection.call(scheme, "deserializeWithTopic", topic, ByteBuffer.wrap(value));
        }
        return ((MultiScheme) scheme).deserialize(ByteBuffer.wrap(value));
    }

    @Override
    String getStream(List<Object> values) {
        String stream = (String) Reflection.findValue(config, "outputStreamId");
        return stream == null || stream.isEmpty() ? Utils.DEFAULT_STREAM_ID : stream;
    }

    @Override
    boolean isTracking() {
        return true;
    }

    @Override
    int getRetriesMax() {
        Integer limit = (Integer) Reflection.findValue(config, "retryLimit");
        return limit == null || limit < 0 ? Integer.MAX_VALUE : limit;
    }

    @Override
    boolean skipsAtRestart() {
        return false;
    }
}
