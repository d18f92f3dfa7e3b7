#!/bin/sh
# Guess: a window holds the tuples of its bolt's inputs, so a window of three waits for three of them.
# Seen: topology.tick.tuple.freq.secs in the topology's conf sends ticks to a windowed bolt too,
#   and Storm puts them into the window. Here the spout emits nothing, and yet a window of three is full.
#   Its bolt can skip the ticks, but they have taken the places.
#   What helps: set the key only on the bolt that needs ticks, with addConfiguration.
# Versions: Storm 2.8.3 in local mode, on Java 17; 2026-12-29.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>window</artifactId><version>1</version>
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
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.TupleUtils;
import org.apache.storm.windowing.TupleWindow;

public class Ticks {
  static final Map<String, String> firstWindows = new ConcurrentSkipListMap<>();
  static final Map<String, CountDownLatch> ticked = Map.of("topology", new CountDownLatch(6), "bolt", new CountDownLatch(6));

  public static class Silent extends BaseRichSpout {
    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {}
    @Override public void nextTuple() {}
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("name")); }
  }

  public static class Show extends BaseWindowedBolt {
    private final String name;

    Show(String name) { this.name = name; }
    @Override public void execute(TupleWindow window) {
      firstWindows.putIfAbsent(name, window.get().stream().map(tuple -> TupleUtils.isTick(tuple) ? "tick" : "row").toList().toString());
    }
  }

  /** The bolt that the ticks are meant for. */
  public static class Clock extends BaseBasicBolt {
    private final String name;

    Clock(String name) { this.name = name; }
    @Override public void execute(Tuple tuple, BasicOutputCollector collector) { ticked.get(name).countDown(); }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(75, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    try (LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort())) {
      for (String name : ticked.keySet()) {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("silent", new Silent());
        builder.setBolt("show", new Show(name).withTumblingWindow(BaseWindowedBolt.Count.of(3))).globalGrouping("silent");
        BoltDeclarer clock = builder.setBolt("clock", new Clock(name)).globalGrouping("silent");
        Config conf = new Config();
        if (name.equals("topology")) conf.put(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 1);
        else clock.addConfiguration(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 1);
        cluster.submitTopology(name, conf, builder.createTopology());
      }
      for (CountDownLatch six : ticked.values()) if (!six.await(30, TimeUnit.SECONDS)) Runtime.getRuntime().halt(1);
      System.out.println("SEEN set on the topology: " + firstWindows.getOrDefault("topology", "no window")
        + "; on the other bolt: " + firstWindows.getOrDefault("bolt", "no window"));
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Ticks.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Ticks >storm.log 2>&1 ||
  { tail -n 20 storm.log >&2; cannot "the program above failed"; }
seen=$(sed -n 's/^SEEN //p' storm.log)
stated='set on the topology: [tick, tick, tick]; on the other bolt: no window'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
