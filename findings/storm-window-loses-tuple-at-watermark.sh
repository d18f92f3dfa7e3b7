#!/bin/sh
# Guess: with event time, each tuple is either in its window or on the stream for late tuples.
# Seen: Storm evaluates a window as soon as the watermark reaches its end, but a tuple of exactly that time is
#   not late yet. Here c10 comes after the window that ends at second 10, and is in neither.
#   Times in whole seconds make this common.
#   What helps: shift the times so that none is on the end of a window, for instance by one millisecond.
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

cat >AtWatermark.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.windowing.TupleWindow;

public class AtWatermark {
  static final List<String> seen = new CopyOnWriteArrayList<>();
  static final CountDownLatch over = new CountDownLatch(1);

  /** Sends each name with its time: a11 is at second 11. The last two wait for the first window. */
  public static class Rows extends BaseRichSpout {
    private final Queue<String> waiting;
    private transient SpoutOutputCollector collector;

    Rows(String names) { waiting = new ArrayDeque<>(List.of(names.split(" "))); }
    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      if (waiting.size() == 2 && seen.isEmpty()) return;
      String name = waiting.poll();
      if (name != null) collector.emit(new Values(name, 1000 * Long.parseLong(name.substring(1))));
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {
      declarer.declare(new Fields("name", "time"));
    }
  }

  public static class Show extends BaseWindowedBolt {
    @Override public void execute(TupleWindow window) {
      seen.add(window.get().stream().map(tuple -> tuple.getString(0)).toList().toString());
      if (window.getEndTimestamp() == 20_000) over.countDown();
    }
  }

  public static class Late extends BaseBasicBolt {
    @Override public void execute(Tuple tuple, BasicOutputCollector collector) { seen.add("late"); }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(75, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("rows", new Rows("a1 b10 c10 d20"));
    BaseWindowedBolt show = new Show().withTumblingWindow(BaseWindowedBolt.Duration.seconds(10)).withTimestampField("time")
      .withLateTupleStream("late");
    builder.setBolt("show", show).globalGrouping("rows");
    builder.setBolt("late", new Late()).globalGrouping("show", "late");
    try (LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort())) {
      cluster.submitTopology("finding", new Config(), builder.createTopology());
      String end = over.await(40, TimeUnit.SECONDS) ? "" : ", then nothing";
      System.out.println("SEEN " + String.join(" ", seen) + end);
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' AtWatermark.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' AtWatermark >storm.log 2>&1 ||
  { tail -n 20 storm.log >&2; cannot "the program above failed"; }
seen=$(sed -n 's/^SEEN //p' storm.log)
stated='[a1, b10] [d20]'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
