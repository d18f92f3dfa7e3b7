#!/bin/sh
# Guess: if a bolt fails the result of a window, the spout replays the window's tuples, and the result
#   comes again: at least once.
# Seen: with event time, the watermark has passed those tuples, so their replays are late.
#   Storm logs that at level INFO, drops them and acks them. Here the store fails one result.
#   The spout gets an ack for a1 and b2, though no stored result has them.
#   The same topology with a window of two tuples, without event time, stores the result at the second try.
#   What helps: retry in the bolt that stores, instead of failing; or withLateTupleStream, and a bolt that
#   adds what comes there.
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

cat >LateReplay.java <<'JAVA'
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
import org.apache.storm.windowing.TupleWindow;

public class LateReplay {
  static final List<String> stored = new CopyOnWriteArrayList<>();
  static final Set<String> failed = new ConcurrentSkipListSet<>(), acked = new ConcurrentSkipListSet<>();

  /** Sends each name with its time, and again if it fails: c11 is at second 11. */
  public static class Rows extends BaseRichSpout {
    private final Queue<String> waiting;
    private transient SpoutOutputCollector collector;

    Rows(String names) { waiting = new ArrayDeque<>(List.of(names.split(" "))); }
    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      String name = waiting.poll();
      if (name != null) collector.emit(new Values(name, 1000 * Long.parseLong(name.substring(1))), name);
    }
    @Override public void ack(Object name) { acked.add((String) name); }
    @Override public void fail(Object name) {
      failed.add((String) name);
      // A moment later, so that the window is done with its watermark.
      org.apache.storm.utils.Utils.sleep(500);
      waiting.add((String) name);
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("name", "time")); }
  }

  public static class Collect extends BaseWindowedBolt {
    private transient OutputCollector collector;

    @Override public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector given) { collector = given; }
    @Override public void execute(TupleWindow window) {
      collector.emit(new Values(String.join("+", window.get().stream().map(tuple -> tuple.getString(0)).sorted().toList())));
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("names")); }
  }

  /** Fails the first result, and stores all others. */
  public static class Store extends BaseBasicBolt {
    private int results;

    @Override public void execute(Tuple tuple, BasicOutputCollector collector) {
      if (++results == 1) throw new FailedException("not now");
      stored.add(tuple.getString(0));
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }

  static String run(LocalCluster cluster, String name, String rows, BaseWindowedBolt window, Callable<Boolean> over) throws Exception {
    List.of(stored, failed, acked).forEach(Collection::clear);
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("rows", new Rows(rows));
    builder.setBolt("collect", window).globalGrouping("rows");
    builder.setBolt("store", new Store()).globalGrouping("collect");
    Config conf = new Config();
    conf.setMessageTimeoutSecs(120);
    cluster.submitTopology(name, conf, builder.createTopology());
    for (int tenths = 0; tenths < 250 && !over.call(); tenths++) Thread.sleep(100);
    return name + ": failed " + failed + ", stored " + stored;
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(75, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    try (LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort())) {
      BaseWindowedBolt byTime = new Collect().withTumblingWindow(BaseWindowedBolt.Duration.seconds(10)).withTimestampField("time");
      String time = run(cluster, "time", "a1 b2 c11", byTime, () -> acked.size() == 2) + ", acked " + acked;
      BaseWindowedBolt byCount = new Collect().withTumblingWindow(BaseWindowedBolt.Count.of(2));
      System.out.println("SEEN " + time + "; " + run(cluster, "count", "a1 b2", byCount, () -> !stored.isEmpty()));
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' LateReplay.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' LateReplay >storm.log 2>&1 ||
  { tail -n 20 storm.log >&2; cannot "the program above failed"; }
seen=$(sed -n 's/^SEEN //p' storm.log)
stated='time: failed [a1, b2], stored [], acked [a1, b2]; count: failed [a1, b2], stored [a1+b2]'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
