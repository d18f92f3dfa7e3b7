#!/bin/sh
# Guess: each bolt gets ticks at its own interval, whatever the other bolts ask for.
# Seen: a bolt that asks for a tick each second gets none if another bolt of its worker asks for one every 30 days. Its tuples
#   still arrive. With 24 days it gets its ticks. The worker's StormTimer compares times as ints, so an event in 30 days comes first.
#   What helps: intervals under 24.8 days (2^31 ms), such as a daily tick and a look at the date.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>ticks</artifactId><version>1</version>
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
import org.apache.storm.testing.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;

public class Ticks {
  static final Map<String, Integer> COUNTS = new ConcurrentHashMap<>();

  public static class Count extends BaseBasicBolt {
    private final String name;

    Count(String name) { this.name = name; }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    @Override public void execute(Tuple tuple, BasicOutputCollector collector) {
      COUNTS.merge(name + (TupleUtils.isTick(tuple) ? " ticks" : " words"), 1, Integer::sum);
    }
  }

  static String classify(String key) {
    int count = COUNTS.getOrDefault(key, 0);
    return count >= 3 ? "3 or more" : "" + count;
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));
    LocalCluster cluster = new LocalCluster.Builder().withDaemonConf(Config.STORM_ZOOKEEPER_SERVERS, List.of("127.0.0.1"))
        .withDaemonConf(Config.STORM_ZOOKEEPER_PORT, server.getLocalPort()).build();

    int[] intervals = {24, 30};
    for (int days : intervals) {
      TopologyBuilder builder = new TopologyBuilder();
      builder.setSpout("words", new TestWordSpout());
      builder.setBolt("often", new Count("often " + days)).globalGrouping("words").addConfiguration(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 1);
      builder.setBolt("rarely", new Count("rarely " + days)).globalGrouping("words").addConfiguration(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, days * 86400);
      cluster.submitTopology("days-" + days, new Config(), builder.createTopology());
    }
    for (int days : intervals) while (COUNTS.getOrDefault("rarely " + days + " words", 0) < 20) Thread.sleep(100);
    COUNTS.clear();
    Thread.sleep(8000);
    for (int days : intervals)
      System.out.println("SEEN beside a tick every " + days + " days: " + classify("often " + days + " words") + " words and "
          + classify("often " + days + " ticks") + " ticks in 8 s");
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Ticks.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Ticks >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
beside a tick every 24 days: 3 or more words and 3 or more ticks in 8 s
beside a tick every 30 days: 3 or more words and 0 ticks in 8 s
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
