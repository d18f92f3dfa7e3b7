#!/bin/sh
# Guess: the Kafka spout's lag gauges work with each of its three processing guarantees.
# Seen: with AT_MOST_ONCE and NO_GUARANTEE the spout registers them too, but reading one raises NullPointerException.
#   That also ends a report of Dropwizard's ConsoleReporter, so an unrelated counter is missing from it.
#   The program calls a real KafkaSpout itself. Kafka's MockConsumer and a stub of Admin stand in for a broker.
#   What helps: AT_LEAST_ONCE, or a filter that keeps the reporter from these gauges.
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

  KafkaSpout<String, String> startSpout(KafkaSpoutConfig.ProcessingGuarantee guarantee) {
    var config = KafkaSpoutConfig.builder("unused:9092", "orders").setProp("group.id", "trial").setProcessingGuarantee(guarantee).build();
    var spout = new KafkaSpout<>(config, this, new TopicAssigner());
    var context = new TopologyContext(null, Map.of(), Map.of(1, "spout"), Map.of("spout", List.of(1)), null, null, "trial",
        null, null, 1, 6700, List.of(1), null, null, null, null, null, null) {
      @Override public void registerMetricSet(String prefix, MetricSet set) { registry.registerAll(set); }
    };
    spout.open(Map.of(), context, null);
    spout.activate();
    return spout;
  }

  Object read(String name) {
    Gauge<?> gauge = Objects.requireNonNull(registry.getGauges().get("orders/" + name));
    try { return gauge.getValue(); } catch (RuntimeException error) { return error.getClass().getSimpleName(); }
  }

  boolean reportsCounter(MetricFilter filter) {
    var text = new java.io.ByteArrayOutputStream();
    var reporter = ConsoleReporter.forRegistry(registry).filter(filter).outputTo(new java.io.PrintStream(text)).build();
    try { reporter.report(); } catch (NullPointerException error) { error.printStackTrace(); }
    return text.toString().contains("invoices");
  }

  public static void main(String[] none) {
    for (var guarantee : KafkaSpoutConfig.ProcessingGuarantee.values()) {
      Trial trial = new Trial().setEndOffsets(5);
      trial.registry.counter("invoices").inc();
      trial.startSpout(guarantee).nextTuple();
      System.out.println("SEEN " + guarantee + ": end " + trial.read("partition_0/latestTimeOffset")
          + ", lag " + trial.read("partition_0/spoutLag") + ", total " + trial.read("totalSpoutLag"));
      System.out.println("SEEN   counter reported: " + trial.reportsCounter(MetricFilter.ALL)
          + ", with a filter: " + trial.reportsCounter((name, metric) -> !name.startsWith("orders/")));
    }
  }
}
JAVA
javac -cp 'lib/*' -d . Trial.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' org.apache.storm.kafka.spout.Trial >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
AT_LEAST_ONCE: end 5, lag 5, total 5
  counter reported: true, with a filter: true
AT_MOST_ONCE: end 5, lag NullPointerException, total NullPointerException
  counter reported: false, with a filter: true
NO_GUARANTEE: end 5, lag NullPointerException, total NullPointerException
  counter reported: false, with a filter: true
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
