#!/bin/sh
# Guess: JoinBolt's leftJoin keeps every row of the first input, as a left join does in SQL.
# Seen: it drops a row whose key is null. So a second left join, on the key of the second input,
#   drops each row for which the first one has found no partner. Here a2 is lost.
#   What helps: name the first input as the prior one of each left join, and give it no null keys.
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

cat >LeftJoin.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.bolt.JoinBolt;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

public class LeftJoin {
  static final List<String> seen = new CopyOnWriteArrayList<>();
  static final CountDownLatch over = new CountDownLatch(1);

  /** Sends each name on the stream of its letter. Its digit is its key. */
  public static class Rows extends BaseRichSpout {
    private final Queue<String> waiting;
    private transient SpoutOutputCollector collector;

    Rows(String names) { waiting = new ArrayDeque<>(List.of(names.split(" "))); }
    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      String name = waiting.poll();
      if (name != null) collector.emit(name.substring(0, 1), new Values(name, name.substring(1)));
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {
      for (String stream : List.of("a", "b", "c")) declarer.declareStream(stream, new Fields(stream, "key"));
    }
  }

  public static class Show extends BaseBasicBolt {
    @Override public void execute(Tuple tuple, BasicOutputCollector collector) {
      seen.add(tuple.getValues().toString());
      if (tuple.getString(0).equals("a3")) over.countDown();
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(75, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("rows", new Rows("a1 a2 a3 b1 b3 c1"));
    JoinBolt join = new JoinBolt(JoinBolt.Selector.STREAM, "a", "key").leftJoin("b", "key", "a").leftJoin("c", "key", "b")
      .select("a, b, c").withTumblingWindow(BaseWindowedBolt.Count.of(6));
    builder.setBolt("join", join).globalGrouping("rows", "a").globalGrouping("rows", "b").globalGrouping("rows", "c");
    builder.setBolt("show", new Show()).globalGrouping("join");
    try (LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort())) {
      cluster.submitTopology("finding", new Config(), builder.createTopology());
      String end = over.await(40, TimeUnit.SECONDS) ? "" : ", then nothing";
      System.out.println("SEEN " + String.join(" ", seen) + end);
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' LeftJoin.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' LeftJoin >storm.log 2>&1 ||
  { tail -n 20 storm.log >&2; cannot "the program above failed"; }
seen=$(sed -n 's/^SEEN //p' storm.log)
stated='[a1, b1, c1] [a3, b3, null]'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
