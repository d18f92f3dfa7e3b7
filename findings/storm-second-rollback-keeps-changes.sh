#!/bin/sh
# Guess: when a checkpoint fails, Storm puts the state back to the last commit, so the replayed tuples count once.
# Seen: the default state, in memory, does that only once for each commit.
#   After a rollback the bolt writes into the committed map itself, so a second rollback undoes nothing.
#   Here one tuple gives the count 1 after one failed checkpoint, and 2 after two in a row.
#   What helps: updates that may be repeated, such as a set of ids in place of a count.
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

cat >Rollback.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.state.KeyValueState;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

public class Rollback {
  static final Set<String> committed = ConcurrentHashMap.newKeySet();
  static final Map<String, Integer> counts = new ConcurrentHashMap<>();
  static final CountDownLatch acked = new CountDownLatch(2);

  /** Sends one tuple after the first commit, and again if it fails. */
  public static class One extends BaseRichSpout {
    private final String name;
    private boolean due = true;
    private transient SpoutOutputCollector collector;

    One(String name) { this.name = name; }
    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      if (!due || !committed.contains(name)) return;
      due = false;
      collector.emit(new Values(name), name);
    }
    @Override public void ack(Object id) { acked.countDown(); }
    @Override public void fail(Object id) { due = true; }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("name")); }
  }

  /** Counts its tuples, and refuses the first checkpoints that would save a change. */
  public static class Count extends BaseStatefulBolt<KeyValueState<String, Integer>> {
    private final String name;
    private int refusals;
    private boolean changed;
    private transient KeyValueState<String, Integer> state;
    private transient OutputCollector collector;

    Count(String name, int refusals) { this.name = name; this.refusals = refusals; }
    @Override public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector given) { collector = given; }
    @Override public void initState(KeyValueState<String, Integer> given) { state = given; }
    @Override public void execute(Tuple tuple) {
      state.put("count", state.get("count", 0) + 1);
      changed = true;
      collector.ack(tuple);
    }
    @Override public void prePrepare(long txid) { if (changed && refusals-- > 0) throw new IllegalStateException("not now"); }
    @Override public void preRollback() { changed = false; }
    @Override public void preCommit(long txid) {
      counts.put(name, state.get("count", 0));
      committed.add(name);
    }
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(75, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    try (LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort())) {
      for (String name : List.of("once", "twice")) {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("one", new One(name));
        builder.setBolt("count", new Count(name, name.equals("once") ? 1 : 2)).globalGrouping("one");
        cluster.submitTopology(name, new Config(), builder.createTopology());
      }
      String end = acked.await(40, TimeUnit.SECONDS) ? "" : ", without both acks";
      System.out.println("SEEN failed once: count " + counts.get("once") + "; failed twice: count " + counts.get("twice") + end);
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Rollback.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Rollback >storm.log 2>&1 ||
  { tail -n 20 storm.log >&2; cannot "the program above failed"; }
seen=$(sed -n 's/^SEEN //p' storm.log)
stated='failed once: count 1; failed twice: count 2'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
