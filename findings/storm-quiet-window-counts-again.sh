#!/bin/sh
# Guess: Storm is done with a tumbling window of three tuples once its bolt has worked on it,
#   so three tuples are counted once.
# Seen: the tuples are acked only when the next window is full.
#   If no others come within topology.message.timeout.secs, they fail, and the spout sends them again.
#   They fill the next window, are counted again, and wait again, for as long as the stream is quiet.
#   What helps: give each tuple an id, and leave out those that were counted.
# Versions: Storm 2.8.3 in local mode, on Java 17; 2026-12-22.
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

cat >QuietWindow.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import org.apache.storm.*;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.windowing.TupleWindow;

public class QuietWindow {
  static final AtomicInteger acked = new AtomicInteger();
  static final AtomicInteger windows = new AtomicInteger();
  static final AtomicInteger sum = new AtomicInteger();
  static final CountDownLatch over = new CountDownLatch(1);

  /** Sends 1, 2 and 3, and again what has failed. */
  public static class Numbers extends BaseRichSpout {
    private final Queue<Integer> waiting = new ArrayDeque<>(List.of(1, 2, 3));
    private transient SpoutOutputCollector collector;

    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      Integer number = waiting.poll();
      if (number != null) collector.emit(new Values(number), number);
    }
    @Override public void ack(Object id) { if (acked.incrementAndGet() == 3) over.countDown(); }
    @Override public void fail(Object id) { waiting.add((Integer) id); }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("number")); }
  }

  public static class Sum extends BaseWindowedBolt {
    @Override public void execute(TupleWindow window) {
      for (Tuple tuple : window.get()) sum.addAndGet(tuple.getInteger(0));
      if (windows.incrementAndGet() == 3) over.countDown();
    }
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(75, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("numbers", new Numbers());
    builder.setBolt("sum", new Sum().withTumblingWindow(BaseWindowedBolt.Count.of(3))).shuffleGrouping("numbers");
    Config conf = new Config();
    conf.setMessageTimeoutSecs(3);
    try (LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort())) {
      cluster.submitTopology("quiet", conf, builder.createTopology());
      boolean ended = over.await(40, TimeUnit.SECONDS);
      String end = ended ? "" : ", then nothing";
      System.out.println("SEEN 1 + 2 + 3 = " + sum + " after " + windows + " windows, " + acked + " tuples acked" + end);
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' QuietWindow.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' QuietWindow >storm.log 2>&1 ||
  { tail -n 20 storm.log >&2; cannot "the program above failed"; }
seen=$(sed -n 's/^SEEN //p' storm.log)
stated='1 + 2 + 3 = 18 after 3 windows, 0 tuples acked'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
