#!/bin/sh
# Guess: the Kafka spout's gauge totalSpoutLag is the sum of its partitions' gauges spoutLag.
# Seen: only until the topic gets another partition. The spout takes that partition and reports its lag of 1000,
#   but the total stays at 5: it covers only the partitions that the task had at first.
#   The program calls a real KafkaSpout itself. Kafka's MockConsumer and a stub of Admin stand in for a broker.
#   What helps: add up the partitions' gauges, or start the spout anew.
# Versions: storm-kafka-client 2.8.3, with kafka-clients 3.9.2, on Java 17; 2026-12-31.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>trial</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-client</artifactId><version>2.8.3</version></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-kafka-client</artifactId><version>2.8.3</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>3.9.2</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Trial.java <<'JAVA'
// The constructor that takes a ClientFactory is visible only in this package.
package org.apache.storm.kafka.spout;

import com.codahale.metrics.*;
import java.lang.reflect.Proxy;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.*;
import org.apache.storm.kafka.spout.internal.ClientFactory;
import org.apache.storm.kafka.spout.subscription.TopicAssigner;
import org.apache.storm.task.TopologyContext;

public class Trial implements ClientFactory<String, String> {
  final MockConsumer<String, String> consumer = new MockConsumer<>(OffsetResetStrategy.EARLIEST);
  final MetricRegistry registry = new MetricRegistry();
  long[] ends;

  public Consumer<String, String> createConsumer(Map<String, Object> settings) { return consumer; }

  // The gauges call only listOffsets.
  public Admin createAdmin(Map<String, Object> settings) {
    return (Admin) Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (self, method, arguments) -> {
      Map<TopicPartition, KafkaFuture<ListOffsetsResultInfo>> answers = new HashMap<>();
      ((Map<TopicPartition, OffsetSpec>) arguments[0]).forEach((partition, asked) -> {
        long offset = asked instanceof OffsetSpec.LatestSpec ? ends[partition.partition()] : 0;
        answers.put(partition, KafkaFuture.completedFuture(new ListOffsetsResultInfo(offset, -1, Optional.empty())));
      });
      return new ListOffsetsResult(answers);
    });
  }

  Trial setEndOffsets(long... ends) {
    this.ends = ends;
    List<PartitionInfo> partitions = new ArrayList<>();
    for (int index = 0; index < ends.length; index++) {
      partitions.add(new PartitionInfo("orders", index, null, null, null));
      consumer.updateBeginningOffsets(Map.of(new TopicPartition("orders", index), 0L));
    }
    consumer.updatePartitions("orders", partitions);
    return this;
  }

  KafkaSpout<String, String> startSpout() {
    var config = KafkaSpoutConfig.builder("unused:9092", "orders").setProp("group.id", "trial").build();
    var spout = new KafkaSpout<>(config, this, new TopicAssigner());
    var context = new TopologyContext(null, Map.of(), Map.of(1, "spout"), Map.of("spout", List.of(1)), null, null, "trial",
        null, null, 1, 6700, List.of(1), null, null, null, null, null, null) {
      @Override public void registerMetricSet(String prefix, MetricSet set) { registry.registerAll(set); }
    };
    spout.open(Map.of(), context, null);
    spout.activate();
    return spout;
  }

  void show(String moment) {
    Map<String, Object> lags = new TreeMap<>();
    registry.getGauges((name, gauge) -> name.endsWith("Lag")).forEach((name, gauge) -> lags.put(name, gauge.getValue()));
    System.out.println("SEEN " + moment + ": " + lags);
  }

  public static void main(String[] none) throws Exception {
    Trial running = new Trial().setEndOffsets(5);
    var spout = running.startSpout();
    running.show("one partition");
    running.setEndOffsets(5, 1000);
    // The spout looks for new partitions every two seconds.
    Thread.sleep(3000);
    spout.nextTuple();
    running.show("one is added");
    Trial fresh = new Trial().setEndOffsets(5, 1000);
    fresh.startSpout();
    fresh.show("a new spout");
  }
}
JAVA
javac -cp 'lib/*' -d . Trial.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' org.apache.storm.kafka.spout.Trial >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
one partition: {orders/partition_0/spoutLag=5, orders/totalSpoutLag=5}
one is added: {orders/partition_0/spoutLag=5, orders/partition_1/spoutLag=1000, orders/totalSpoutLag=5}
a new spout: {orders/partition_0/spoutLag=5, orders/partition_1/spoutLag=1000, orders/totalSpoutLag=1005}
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
