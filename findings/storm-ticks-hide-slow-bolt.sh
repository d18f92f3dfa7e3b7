#!/bin/sh
# Guess: while system stats are hidden, a bolt's executed count and latencies tell about the tuples of its inputs.
# Seen: ticks count too. Two bolts get two tuples and need 500 ms for each. One of them also gets a tick each second, and ignores it.
#   Nimbus soon gives it latencies under 150 ms, and its executed count grows though its input has stopped.
#   What helps: the input stats of the bolt's own page, which have a row for each stream.
# Versions: Storm 2.8.3 in local mode, on Java 17; 2027-01-01.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>stats</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Ticks.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.generated.*;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;

public class Ticks {
  public static class Numbers extends BaseRichSpout {
    private SpoutOutputCollector collector;
    private int sent;

    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) { this.collector = collector; }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("number")); }
    @Override public void nextTuple() {
      if (sent < 2) collector.emit(new Values(sent), sent++);
      Utils.sleep(100);
    }
  }

  public static class Slow extends BaseBasicBolt {
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    @Override public void execute(Tuple tuple, BasicOutputCollector collector) {
      if (!TupleUtils.isTick(tuple)) Utils.sleep(500);
    }
  }

  static String classify(double millis) { return millis > 490 ? "over 490 ms" : millis < 150 ? "under 150 ms" : millis + " ms"; }

  static void print(String name, BoltAggregateStats row) {
    System.out.println("MEASURED " + name + ": " + row);
    System.out.println("SEEN " + name + ": executed " + (row.get_executed() >= 12 ? "12 or more" : row.get_executed())
        + ", execute latency " + classify(row.get_execute_latency_ms()) + ", process latency " + classify(row.get_process_latency_ms()));
  }

  /** A bolt's row of the topology page: the last ten minutes, without system stats. */
  static BoltAggregateStats readRow(LocalCluster cluster, String id, String bolt) throws Exception {
    var rows = cluster.getNimbus().getTopologyPageInfo(id, "600", false).get_id_to_bolt_agg_stats();
    return rows == null || !rows.containsKey(bolt) ? new BoltAggregateStats() : rows.get(bolt).get_specific_stats().get_bolt();
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    // Workers report each second instead of each minute, and measure every tuple.
    LocalCluster cluster = new LocalCluster.Builder().withDaemonConf("executor.metrics.frequency.secs", 1)
        .withDaemonConf(Config.STORM_ZOOKEEPER_SERVERS, List.of("127.0.0.1"))
        .withDaemonConf(Config.STORM_ZOOKEEPER_PORT, server.getLocalPort()).build();
    Config conf = new Config();
    conf.setStatsSampleRate(1);
    conf.setMessageTimeoutSecs(120);
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("numbers", new Numbers());
    builder.setBolt("plain", new Slow()).globalGrouping("numbers");
    builder.setBolt("ticking", new Slow()).globalGrouping("numbers").addConfiguration(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 1);
    cluster.submitTopology("stats", conf, builder.createTopology());
    String id = cluster.getTopologySummaryByName("stats").get_id();
    for (int second = 0; second < 120 && readRow(cluster, id, "ticking").get_executed() < 12; second++) Thread.sleep(1000);
    for (String bolt : List.of("plain", "ticking")) print(bolt, readRow(cluster, id, bolt));
    cluster.getNimbus().getComponentPageInfo(id, "ticking", "600", false).get_gsid_to_input_stats().forEach((input, stats) -> {
      if (input.get_componentId().equals("numbers")) print("ticking, input numbers", stats.get_specific_stats().get_bolt());
    });
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Ticks.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Ticks >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^MEASURED /measured: /p' run.log
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
plain: executed 2, execute latency over 490 ms, process latency over 490 ms
ticking: executed 12 or more, execute latency under 150 ms, process latency under 150 ms
ticking, input numbers: executed 2, execute latency over 490 ms, process latency over 490 ms
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
