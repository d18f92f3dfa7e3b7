import java.util.Arrays;
import org.apache.storm.*;
import org.apache.storm.kafka.spout.trident.*;
import org.apache.storm.redis.common.config.JedisPoolConfig;
import org.apache.storm.redis.trident.state.*;
import org.apache.storm.trident.TridentTopology;
import org.apache.storm.trident.operation.builtin.Count;
import org.apache.storm.trident.state.*;
import org.apache.storm.trident.testing.Split;
import org.apache.storm.tuple.Fields;

/** Counts the words of the topic "lines" with Trident. The argument is the kind of the state: "opaque" or "transactional". */
public class Words {
    /** Storm's own JSON serializers read a small Long back as an Integer, which Count refuses. */
    static class TextSerializer implements Serializer<Object> {
        public byte[] serialize(Object value) {
            if (value instanceof OpaqueValue) {
                OpaqueValue<?> opaque = (OpaqueValue<?>) value;
                return (opaque.getCurrTxid() + " " + opaque.getCurr() + " " + opaque.getPrev()).getBytes();
            }
            TransactionalValue<?> transactional = (TransactionalValue<?>) value;
            return (transactional.getTxid() + " " + transactional.getVal()).getBytes();
        }

        public Object deserialize(byte[] bytes) {
            Long[] parts = Arrays.stream(new String(bytes).split(" ")).map(part -> part.equals("null") ? null : Long.valueOf(part)).toArray(Long[]::new);
            return parts.length == 3 ? new OpaqueValue<>(parts[0], parts[1], parts[2]) : new TransactionalValue<>(parts[0], parts[1]);
        }
    }

    static StateFactory createState(JedisPoolConfig redis, String kind) {
        Options options = new Options();
        options.serializer = new TextSerializer();
        return kind.equals("opaque") ? RedisMapState.opaque(redis, options) : RedisMapState.transactional(redis, options);
    }

    public static void main(String[] args) throws Exception {
        // Nothing listens on this port.
        JedisPoolConfig redis = new JedisPoolConfig.Builder().setHost("127.0.0.1").setPort(1).build();
        KafkaTridentSpoutConfig<String, String> source = KafkaTridentSpoutConfig.builder("127.0.0.1:1", "lines").build();
        TridentTopology topology = new TridentTopology();
        topology.newStream("lines", new KafkaTridentSpoutOpaque<>(source))
            .each(new Fields("value"), new Split(), new Fields("word"))
            .groupBy(new Fields("word"))
            .persistentAggregate(createState(redis, args[0]), new Count(), new Fields("count"));
        StormSubmitter.submitTopology("words", new Config(), topology.build());
    }
}
