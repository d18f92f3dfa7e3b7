import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Sends 100 records to the topic in its argument, through ten producers that close without waiting for a response. */
public class ShortProducers {
    public static void main(String[] args) {
        Properties config = new Properties();
        config.put("bootstrap.servers", "127.0.0.1:9092");
        config.put("acks", "0");
        config.put("key.serializer", "org.apache.kafka.common.serialization.StringSerializer");
        config.put("value.serializer", "org.apache.kafka.common.serialization.StringSerializer");
        for (int round = 0; round < 10; round++) {
            KafkaProducer<String, String> producer = new KafkaProducer<>(config);
            for (int line = 0; line < 10; line++) {
                producer.send(new ProducerRecord<>(args[0], "line " + line));
            }
            producer.close();
        }
    }
}
