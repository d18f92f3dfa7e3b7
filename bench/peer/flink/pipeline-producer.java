/* Writes the events in turns to the two partitions of a new topic. ../pipeline/topics.ts gives the options. */
import java.util.List;
import java.util.Map;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

final class PipelineProducer {
    /** A paced producer sends what is due, and then sleeps for this long. */
    private static final int PAUSE_MS = 5;

    static void run(Map<String, String> options) throws Exception {
        String topic = options.get("peer.topic");
        int events = Integer.parseInt(options.get("peer.events")), rate = Integer.parseInt(options.get("peer.rate"));
        boolean isPaced = Boolean.parseBoolean(options.get("peer.isPaced"));
        Map<String, Object> conf = Map.of("bootstrap.servers", options.get("peer.broker"), "linger.ms", isPaced ? 1 : 50);
        try (Admin admin = Admin.create(conf)) {
            admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1).configs(Map.of("segment.bytes", "1073741824")))).all().get();
        }
        var json = new ObjectMapper().writerFor(Events.Ad.class);
        try (var producer = new KafkaProducer<>(conf, new ByteArraySerializer(), new ByteArraySerializer())) {
            long startMs = System.currentTimeMillis();
            System.out.println("started at " + startMs);
            for (int index = 0; index < events; index++) {
                while (isPaced && System.currentTimeMillis() < startMs + index * 1000L / rate) Thread.sleep(PAUSE_MS);
                byte[] value = json.writeValueAsBytes(Events.createAd(index, rate));
                producer.send(new ProducerRecord<>(topic, index % 2, null, value), PipelineProducer::haltOnError);
                // A new partition may refuse its first batch, and a later one must not overtake it.
                if (index == 1) producer.flush();
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static void haltOnError(RecordMetadata metadata, Exception error) {
        if (error == null) return;
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
    }
}
