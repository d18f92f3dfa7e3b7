#!/bin/sh
# Guess: if a broker stops and a broker of another cluster takes its port, a running consumer fails, or at least starts
#   from the offsets that its group has in that cluster.
# Seen: the consumer reads on at its old offset, in the other cluster's topic of the same name, although the ids of the
#   cluster and the topic have changed. It also commits there, so that cluster's own group of the same name skips
#   records that nobody has read. The consumer uses assign(), as Storm's Kafka spout does.
#   What helps: stop the consumers together with their broker, or never give two clusters the same address.
# Versions: Kafka 3.9.2 (broker and client), with ZooKeeper 3.8.4, on Java 17; 2027-01-04.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java mvn; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>trial</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>3.9.2</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Trial.java <<'JAVA'
import java.io.File;
import java.net.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import kafka.server.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Time;
import org.apache.zookeeper.server.*;

public class Trial {
  static final TopicPartition words = new TopicPartition("words", 0);
  static String address;

  public static void main(String[] none) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> { error.printStackTrace(); System.exit(1); });
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> System.exit(1));
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { address = "127.0.0.1:" + socket.getLocalPort(); }
    KafkaConfig clusterA = cluster("a"), clusterB = cluster("b");

    KafkaServer b = start(clusterB);
    send("b0", "b1", "b2", "b3", "b4");
    b.shutdown();

    KafkaServer a = start(clusterA);
    send("a0", "a1", "a2");
    var consumer = consumer();
    System.out.println("A's consumer reads:       " + readAndCommit(consumer));
    a.shutdown();

    b = start(clusterB);
    System.out.println("the cluster ids differ:   " + !a.clusterId().equals(b.clusterId()));
    System.out.println("A's consumer reads on:    " + readAndCommit(consumer));
    consumer.close();

    send("b5");
    System.out.println("B's first consumer reads: " + readAndCommit(consumer()));
    System.exit(0);
  }

  /** Starts a ZooKeeper for a cluster of one broker, and returns that broker's settings. */
  static KafkaConfig cluster(String name) throws Exception {
    var zookeeper = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 10);
    File folder = new File("zookeeper-" + name);
    zookeeper.startup(new ZooKeeperServer(folder, folder, 2000));
    return new KafkaConfig(Map.of("zookeeper.connect", "127.0.0.1:" + zookeeper.getLocalPort(), "log.dirs", "kafka-" + name,
        "broker.id", "0", "listeners", "PLAINTEXT://" + address, "log.cleaner.enable", "false",
        "offsets.topic.replication.factor", "1", "offsets.topic.num.partitions", "1"));
  }

  static KafkaServer start(KafkaConfig settings) {
    KafkaServer broker = new KafkaServer(settings, Time.SYSTEM, scala.Option.empty(), false);
    broker.startup();
    return broker;
  }

  static void send(String... values) throws Exception {
    try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", address), new StringSerializer(), new StringSerializer())) {
      for (String value : values) producer.send(new ProducerRecord<>(words.topic(), value)).get();
    }
  }

  static KafkaConsumer<String, String> consumer() {
    Map<String, Object> settings = Map.of("bootstrap.servers", address, "group.id", "counter",
        "auto.offset.reset", "earliest", "enable.auto.commit", "false");
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.assign(List.of(words));
    return consumer;
  }

  static String readAndCommit(KafkaConsumer<String, String> consumer) {
    List<String> values = new ArrayList<>();
    try {
      consumer.poll(Duration.ofSeconds(40)).forEach(record -> values.add(record.value()));
      consumer.commitSync();
      return values.toString();
    } catch (RuntimeException error) {
      return values + " and " + error;
    }
  }
}
JAVA
java -XX:TieredStopAtLevel=1 -Djava.io.tmpdir="$folder" -cp 'lib/*' Trial.java >seen 2>run.log ||
  { cat seen; tail -n 20 run.log >&2; cannot "the program above failed"; }
cat >stated <<'TEXT'
A's consumer reads:       [a0, a1, a2]
the cluster ids differ:   true
A's consumer reads on:    [b3, b4]
B's first consumer reads: [b5]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
