import java.util.*;
import kafka.consumer.*;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.storm.*;
import org.apache.storm.kafka.*;
import org.apache.storm.kafka.spout.KafkaSpoutConfig;
import org.apache.storm.kafka.trident.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.trident.TridentTopology;
import org.apache.storm.trident.operation.BaseFilter;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.tuple.*;

/** Each way to read Kafka gets the topic of its own name. All but the spouts of Trident begin at its end. */
public class Readers {
    static final String BROKERS = "192.0.2.1:9092";
    static final String ZOOKEEPER = "node1.invalid:2181";

    static class Own extends BaseRichSpout {
        KafkaConsumer<String, String> consumer;
        SpoutOutputCollector collector;

        public void open(Map conf, TopologyContext context, SpoutOutputCollector collector) {
            Properties settings = new Properties();
            settings.put("bootstrap.servers", BROKERS);
            settings.put("group.id", "own");
            settings.put("key.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
            settings.put("value.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
            consumer = new KafkaConsumer<>(settings);
            consumer.subscribe(Arrays.asList("own"));
            this.collector = collector;
        }

        public void nextTuple() {
            for (ConsumerRecord<String, String> record : consumer.poll(100)) collector.emit(new Values(record.value()));
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("value")); }
    }

    static class HighLevel extends Own {
        ConsumerIterator<byte[], byte[]> records;

        public void open(Map conf, TopologyContext context, SpoutOutputCollector collector) {
            Properties settings = new Properties();
            settings.put("zookeeper.connect", ZOOKEEPER);
            settings.put("group.id", "high-level");
            records = Consumer.createJavaConsumerConnector(new ConsumerConfig(settings))
                .createMessageStreams(Collections.singletonMap("high-level", 1)).get("high-level").get(0).iterator();
            this.collector = collector;
        }

        public void nextTuple() { collector.emit(new Values(new String(records.next().message()))); }
    }

    static class Print extends BaseBasicBolt {
        public void execute(Tuple tuple, BasicOutputCollector collector) { System.out.println("got " + tuple.getValueByField("value")); }
        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    static class PrintBatch extends BaseFilter {
        public boolean isKeep(TridentTuple tuple) {
            System.out.println("got " + tuple.getString(0));
            return true;
        }
    }

    static TridentKafkaConfig read(String topic) {
        TridentKafkaConfig config = new TridentKafkaConfig(new ZkHosts(ZOOKEEPER), topic);
        config.scheme = new SchemeAsMultiScheme(new StringScheme());
        return config;
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("client", new org.apache.storm.kafka.spout.KafkaSpout<>(KafkaSpoutConfig.builder(BROKERS, "client")
            .setGroupId("client").setFirstPollOffsetStrategy(KafkaSpoutConfig.FirstPollOffsetStrategy.LATEST).build()));
        builder.setSpout("own", new Own());
        builder.setSpout("high-level", new HighLevel());
        builder.setBolt("print", new Print()).shuffleGrouping("client").shuffleGrouping("own").shuffleGrouping("high-level");
        StormSubmitter.submitTopology("plain", new Config(), builder.createTopology());
        TridentTopology trident = new TridentTopology();
        trident.newStream("opaque", new OpaqueTridentKafkaSpout(read("opaque"))).filter(new PrintBatch());
        trident.newStream("transactional", new TransactionalTridentKafkaSpout(read("transactional"))).filter(new PrintBatch());
        StormSubmitter.submitTopology("batches", new Config(), trident.build());
    }
}
