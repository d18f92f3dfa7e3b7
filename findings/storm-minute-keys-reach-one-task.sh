#!/bin/sh
# Guess: a fields grouping spreads 1440 different keys over all 8 tasks of a bolt.
# Seen: if the keys are the minutes of 2026-01-01 (UTC) as milliseconds in a Long, one task gets them all. Storm takes the
#   remainder of the hash without mixing its bits, and the step of 60000 can be divided by 8.
#   What helps: group by the milliseconds divided by 60000, or take a number of tasks that shares no factor with the step, such as 7.
# Versions: Storm 2.8.3 in local mode, on Java 17; 2026-12-31.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>keys</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Minutes.java <<'JAVA'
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

public class Minutes {
  static final int DAY = 1440;
  static final Map<String, Set<Integer>> busy = new ConcurrentSkipListMap<>();
  static final CountDownLatch over = new CountDownLatch(3 * DAY);

  public static class Clock extends BaseRichSpout {
    private transient SpoutOutputCollector collector;
    private int sent;

    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      if (sent == DAY) return;
      long millis = 1_767_225_600_000L + 60_000L * sent++;
      collector.emit(new Values(millis, millis / 60_000));
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("millis", "minute")); }
  }

  public static class Note extends BaseBasicBolt {
    private transient TopologyContext context;

    @Override public void prepare(Map<String, Object> conf, TopologyContext given) { context = given; }
    @Override public void execute(Tuple tuple, BasicOutputCollector collector) {
      busy.computeIfAbsent(context.getThisComponentId(), name -> ConcurrentHashMap.newKeySet()).add(context.getThisTaskId());
      over.countDown();
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort());
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("clock", new Clock());
    builder.setBolt("millis-to-7", new Note()).setNumTasks(7).fieldsGrouping("clock", new Fields("millis"));
    builder.setBolt("millis-to-8", new Note()).setNumTasks(8).fieldsGrouping("clock", new Fields("millis"));
    builder.setBolt("minute-to-8", new Note()).setNumTasks(8).fieldsGrouping("clock", new Fields("minute"));
    cluster.submitTopology("finding", new Config(), builder.createTopology());
    if (!over.await(120, TimeUnit.SECONDS)) System.out.println("SEEN a tuple did not come");
    busy.forEach((name, tasks) -> System.out.println("SEEN " + name + ": " + tasks.size() + " got tuples"));
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Minutes.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Minutes >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
millis-to-7: 7 got tuples
millis-to-8: 1 got tuples
minute-to-8: 8 got tuples
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
