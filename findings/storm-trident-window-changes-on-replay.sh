#!/bin/sh
# Guess: Trident replays a batch that failed, and the replay gives the same results.
#   So a window of 1, 2 and 3 has the sum 6 both times.
# Seen: the replay emits the list [6] in place of the number 6, so the field has another type than in the first attempt.
#   The tuples of the replay also enter the window again.
#   They fill another window, so the batches that succeed give [6], 6, 15, not 6, 15.
#   What helps: keep sums that must be exact in a state, with persistentAggregate, and not in a window.
# Versions: Storm 2.8.3 in local mode, on Java 17; 2026-12-26.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
# Argument: a port on 127.0.0.1. Default: the system chooses.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>replay</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Replay.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.topology.FailedException;
import org.apache.storm.trident.*;
import org.apache.storm.trident.operation.*;
import org.apache.storm.trident.operation.builtin.Sum;
import org.apache.storm.trident.operation.impl.CombinerAggregatorCombineImpl;
import org.apache.storm.trident.testing.*;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.trident.windowing.InMemoryWindowsStoreFactory;
import org.apache.storm.tuple.*;

public class Replay {
  static final Map<String, List<Object>> sums = new ConcurrentHashMap<>();
  static final CountDownLatch over = new CountDownLatch(3);

  /** Notes each sum. It can fail the first batch once, as a function does whose database is away for a moment. */
  public static class Note extends BaseFilter {
    private final String name;
    private boolean fails;

    Note(String name, boolean fails) { this.name = name; this.fails = fails; }
    @Override public boolean isKeep(TridentTuple tuple) {
      sums.computeIfAbsent(name, key -> new CopyOnWriteArrayList<>()).add(tuple.getValue(0));
      if (List.of(15L, 21L).contains(tuple.getValue(0))) over.countDown();
      if (!fails) return true;
      fails = false;
      throw new FailedException();
    }
  }

  public static void main(String[] port) throws Exception {
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", Integer.parseInt(port[0])), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort());
    for (String name : List.of("plain", "replayed", "state")) {
      FixedBatchSpout numbers = new FixedBatchSpout(new Fields("number"), 3,
          new Values(1), new Values(2), new Values(3), new Values(4), new Values(5), new Values(6));
      TridentTopology topology = new TridentTopology();
      Stream stream = topology.newStream(name, numbers);
      Fields number = new Fields("number"), sum = new Fields("sum");
      Stream summed = name.equals("state")
          ? stream.persistentAggregate(new MemoryMapState.Factory(), number, new Sum(), sum).newValuesStream()
          : stream.tumblingWindow(3, new InMemoryWindowsStoreFactory(), number,
              new CombinerAggregatorCombineImpl(new Sum()), sum);
      summed.filter(new Note(name, !name.equals("plain")));
      Config conf = new Config();
      conf.setMaxSpoutPending(1);
      conf.setMessageTimeoutSecs(120);
      cluster.submitTopology(name, conf, topology.build());
    }
    if (!over.await(120, TimeUnit.SECONDS)) System.out.println("SEEN the last sum did not come");
    System.out.println("SEEN windows, no batch fails: " + sums.get("plain"));
    System.out.println("SEEN windows, the first batch fails once: " + sums.get("replayed"));
    System.out.println("SEEN a state, the first batch fails once: " + sums.get("state"));
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Replay.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Replay "${1:-0}" >storm.log 2>&1 ||
  { tail -n 20 storm.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' storm.log >seen
cat >stated <<'TEXT'
windows, no batch fails: [6, 15]
windows, the first batch fails once: [6, [6], 6, 15]
a state, the first batch fails once: [6, 6, 21]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
