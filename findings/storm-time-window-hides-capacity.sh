#!/bin/sh
# Guess: a bolt that works all the time and cannot keep up has a capacity near 1.
# Seen: two bolts get a window's worth of tuples each second and need two seconds for a window. With a window of 10 tuples,
#   the capacity rises towards 1. With a window of one second, it stays near 0, as if the bolt were idle:
#   that window runs in a timer's thread, which the execute latency and the capacity leave out.
#   What helps: measure the time of execute(TupleWindow) yourself, and compare it with the sliding interval.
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

cat >Capacity.java <<'JAVA'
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
import org.apache.storm.windowing.*;

public class Capacity {
  public static class Numbers extends BaseRichSpout {
    private SpoutOutputCollector collector;
    private int sent;

    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) { this.collector = collector; }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("number")); }
    @Override public void nextTuple() {
      collector.emit(new Values(sent), sent++);
      Utils.sleep(100);
    }
  }

  static final Map<String, String> threads = new ConcurrentHashMap<>();
  static final Map<String, Integer> windows = new ConcurrentHashMap<>();

  public static class Slow extends BaseWindowedBolt {
    private String name;

    @Override public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) { name = context.getThisComponentId(); }
    @Override public void execute(TupleWindow window) {
      Utils.sleep(2000);
      threads.put(name, Thread.currentThread().getName());
      windows.merge(name, 1, Integer::sum);
    }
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
    builder.setBolt("by-count", new Slow().withTumblingWindow(BaseWindowedBolt.Count.of(10))).globalGrouping("numbers");
    builder.setBolt("by-time", new Slow().withTumblingWindow(BaseWindowedBolt.Duration.seconds(1))).globalGrouping("numbers");
    cluster.submitTopology("stats", conf, builder.createTopology());
    String id = cluster.getTopologySummaryByName("stats").get_id();
    // The worker's start counts as idle time, so the capacity needs a while to rise.
    for (int second = 0; second < 120; second++) {
      if (windows.getOrDefault("by-time", 0) >= 6 && readRow(cluster, id, "by-count").get_capacity() > 0.6) break;
      Thread.sleep(1000);
    }
    for (String bolt : List.of("by-count", "by-time")) {
      BoltAggregateStats row = readRow(cluster, id, bolt);
      double capacity = row.get_capacity();
      System.out.println("MEASURED " + bolt + ": " + windows.get(bolt) + " windows, " + row);
      if (row.get_executed() == 0 || windows.getOrDefault(bolt, 0) < 4) System.out.println("SEEN " + bolt + ": too little work");
      System.out.println("SEEN " + bolt + ": capacity " + (capacity > 0.5 ? "over 0.5" : capacity < 0.05 ? "under 0.05" : capacity)
          + ", runs in the timer's thread: " + threads.getOrDefault(bolt, "").startsWith("time-trigger"));
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Capacity.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Capacity >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^MEASURED /measured: /p' run.log
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
by-count: capacity over 0.5, runs in the timer's thread: false
by-time: capacity under 0.05, runs in the timer's thread: true
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
