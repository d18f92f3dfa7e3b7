#!/bin/sh
# Guess: each tuple that leaves a window is in getExpired() once, so getNew() and getExpired() keep a
#   running count right.
# Seen: Storm skips an empty window, and with it the list of the tuples that have just left.
#   After a pause in the stream, the running count stays too high for good.
#   What helps: compute from get(), or begin anew when getNew() is as long as get().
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

cat >Expired.java <<'JAVA'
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

public class Expired {
  static final List<String> seen = new CopyOnWriteArrayList<>();
  static final CountDownLatch over = new CountDownLatch(1);

  /** Sends each name with its time: a11 is at second 11. */
  public static class Rows extends BaseRichSpout {
    private final Queue<String> waiting;
    private transient SpoutOutputCollector collector;

    Rows(String names) { waiting = new ArrayDeque<>(List.of(names.split(" "))); }
    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      String name = waiting.poll();
      if (name != null) collector.emit(new Values(name, 1000 * Long.parseLong(name.substring(1))));
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {
      declarer.declare(new Fields("name", "time"));
    }
  }

  public static class RunningCount extends BaseWindowedBolt {
    private int count = 0;

    @Override public void execute(TupleWindow window) {
      count += window.getNew().size() - window.getExpired().size();
      seen.add("counted " + count + " of " + window.get().size() + ";");
      if (window.getEndTimestamp() == 50_000) over.countDown();
    }
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(75, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("rows", new Rows("a1 a11 a45 a75"));
    BaseWindowedBolt count = new RunningCount().withTumblingWindow(BaseWindowedBolt.Duration.seconds(10)).withTimestampField("time");
    builder.setBolt("count", count).globalGrouping("rows");
    try (LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort())) {
      cluster.submitTopology("finding", new Config(), builder.createTopology());
      String end = over.await(40, TimeUnit.SECONDS) ? "" : ", then nothing";
      System.out.println("SEEN " + String.join(" ", seen) + end);
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Expired.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Expired >storm.log 2>&1 ||
  { tail -n 20 storm.log >&2; cannot "the program above failed"; }
seen=$(sed -n 's/^SEEN //p' storm.log)
stated='counted 1 of 1; counted 1 of 1; counted 2 of 1;'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
