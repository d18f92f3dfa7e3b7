#!/bin/sh
# Guess: Trident's Sum takes any Number, so the prices 0.75, 1.75 and 2.75 add up to 5.25.
# Seen: they do as Doubles. As Floats they add up to 3, without an error: Sum cuts off the fraction of each.
#   What helps: emit Doubles.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>state</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Prices.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.trident.*;
import org.apache.storm.trident.operation.*;
import org.apache.storm.trident.operation.builtin.*;
import org.apache.storm.trident.testing.*;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.tuple.*;

public class Prices {
  static final Map<String, Object> totals = new ConcurrentSkipListMap<>();
  static final CountDownLatch over = new CountDownLatch(2);

  public static class Note extends BaseFilter {
    private final String name;

    Note(String name) { this.name = name; }
    @Override public boolean isKeep(TridentTuple tuple) {
      if (totals.putIfAbsent(name, tuple.getValue(0)) == null) over.countDown();
      return true;
    }
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort());
    Fields price = new Fields("price");
    Map<String, FixedBatchSpout> spouts = Map.of(
        "doubles", new FixedBatchSpout(price, 3, new Values(0.75), new Values(1.75), new Values(2.75)),
        "floats", new FixedBatchSpout(price, 3, new Values(0.75f), new Values(1.75f), new Values(2.75f)));
    for (String name : spouts.keySet()) {
      TridentTopology topology = new TridentTopology();
      topology.newStream(name, spouts.get(name))
          .persistentAggregate(new MemoryMapState.Factory(), price, new Sum(), new Fields("total"))
          .newValuesStream().filter(new Note(name));
      cluster.submitTopology(name, new Config(), topology.build());
    }
    over.await(120, TimeUnit.SECONDS);
    System.out.println("SEEN " + totals);
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Prices.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Prices >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
{doubles=5.25, floats=3}
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
