#!/bin/sh
# Guess: in the Streams API, a join in a window gives each pair with equal keys.
#   Two orders of one user give two results.
# Seen: only the first row of a key on the larger side gets its partners. Here the order a1y is lost.
#   What helps: JoinBolt, which gives each pair.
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

cat >StreamsJoin.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.streams.Pair;
import org.apache.storm.streams.PairStream;
import org.apache.storm.streams.StreamBuilder;
import org.apache.storm.streams.windowing.TumblingWindows;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

public class StreamsJoin {
  static final List<String> seen = new CopyOnWriteArrayList<>();
  static final CountDownLatch over = new CountDownLatch(1);

  /** Sends each name. Its digit is its key. */
  public static class Rows extends BaseRichSpout {
    private final Queue<String> waiting;
    private transient SpoutOutputCollector collector;

    Rows(String names) { waiting = new ArrayDeque<>(List.of(names.split(" "))); }
    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      String name = waiting.poll();
      if (name != null) collector.emit(new Values(name));
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {
      declarer.declare(new Fields("name"));
    }
  }

  static Pair<String, String> toPair(Tuple row) { return Pair.of(row.getString(0).substring(1, 2), row.getString(0)); }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(75, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    StreamBuilder builder = new StreamBuilder();
    PairStream<String, String> orders = builder.newStream(new Rows("a1x a1y a2z")).mapToPair(StreamsJoin::toPair);
    PairStream<String, String> users = builder.newStream(new Rows("b1 b2")).mapToPair(StreamsJoin::toPair);
    orders.window(TumblingWindows.of(BaseWindowedBolt.Count.of(5))).join(users).forEach(joined -> {
      seen.add(joined.getSecond().getFirst() + "+" + joined.getSecond().getSecond());
      if (joined.getFirst().equals("2")) over.countDown();
    });
    try (LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort())) {
      cluster.submitTopology("finding", new Config(), builder.build());
      String end = over.await(40, TimeUnit.SECONDS) ? "" : ", then nothing";
      System.out.println("SEEN " + String.join(" ", seen) + end);
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' StreamsJoin.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' StreamsJoin >storm.log 2>&1 ||
  { tail -n 20 storm.log >&2; cannot "the program above failed"; }
seen=$(sed -n 's/^SEEN //p' storm.log)
stated='a1x+b1 a2z+b2'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
