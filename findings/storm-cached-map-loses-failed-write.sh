#!/bin/sh
# Guess: if a Trident state cannot write to its database, the batch fails, and its replay writes the count.
#   A cache changes only the speed.
# Seen: with a TransactionalMap over a CachedMap, the replay succeeds and writes nothing. The cache has taken the value
#   before the write failed, so the batch looks done. The stream reports the count 3, and the database has none.
#   What helps: an OpaqueMap, which writes again in a replay.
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

cat >Cache.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.topology.FailedException;
import org.apache.storm.trident.*;
import org.apache.storm.trident.operation.*;
import org.apache.storm.trident.operation.builtin.*;
import org.apache.storm.trident.state.*;
import org.apache.storm.trident.state.map.*;
import org.apache.storm.trident.testing.*;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.tuple.*;

public class Cache {
  static final Map<String, Object> saved = new ConcurrentHashMap<>();
  static final Map<String, Object> reported = new ConcurrentHashMap<>();
  static final CountDownLatch over = new CountDownLatch(3);

  /** A database for one word. It is away for the first write. */
  static class Database implements IBackingMap<Object> {
    private final String name;
    private boolean isAway = true;

    Database(String name) { this.name = name; }
    @Override public List<Object> multiGet(List<List<Object>> keys) { return Collections.nCopies(keys.size(), saved.get(name)); }
    @Override public void multiPut(List<List<Object>> keys, List<Object> values) {
      if (isAway) {
        isAway = false;
        throw new FailedException("away");
      }
      for (Object value : values) saved.put(name, value);
    }
  }

  public static class Note extends BaseFilter {
    private final String name;

    Note(String name) { this.name = name; }
    @Override public boolean isKeep(TridentTuple tuple) {
      if (reported.put(name, tuple.getValueByField("count")) == null) over.countDown();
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
    List<String> names = List.of("transactional", "transactional-cached", "opaque-cached");
    for (String name : names) {
      StateFactory factory = (conf, metrics, index, partitions) -> {
        IBackingMap backing = name.endsWith("cached") ? new CachedMap<>(new Database(name), 100) : new Database(name);
        return name.startsWith("opaque") ? OpaqueMap.build(backing) : TransactionalMap.build(backing);
      };
      Fields word = new Fields("word");
      TridentTopology topology = new TridentTopology();
      topology.newStream(name, new FixedBatchSpout(word, 3, new Values("storm"), new Values("storm"), new Values("storm")))
          .groupBy(word).persistentAggregate(factory, new Count(), new Fields("count")).newValuesStream().filter(new Note(name));
      Config conf = new Config();
      conf.setMaxSpoutPending(1);
      conf.setMessageTimeoutSecs(120);
      cluster.submitTopology(name, conf, topology.build());
    }
    if (!over.await(120, TimeUnit.SECONDS)) System.out.println("SEEN a count did not come");
    for (String name : names) {
      Object count = saved.get(name);
      if (count instanceof OpaqueValue<?> value) count = value.getCurr();
      if (count instanceof TransactionalValue<?> value) count = value.getVal();
      System.out.println("SEEN " + name + ": reported " + reported.get(name) + ", saved " + count);
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Cache.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Cache >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
transactional: reported 3, saved 3
transactional-cached: reported 3, saved null
opaque-cached: reported 3, saved 3
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
