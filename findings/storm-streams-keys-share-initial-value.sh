#!/bin/sh
# Guess: in the Streams API, aggregateByKey with an empty list as its initial value gives each key a list of its own.
# Seen: the keys of a task all start from the same object. If the accumulator adds to the list that it is given,
#   Bob's basket holds Ann's tea, and then Ann's holds Bob's rice.
#   What helps: an accumulator that returns a new list.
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

cat >Baskets.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.streams.Pair;
import org.apache.storm.streams.StreamBuilder;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

public class Baskets {
  static final List<Values> ORDERS = List.of(new Values("Ann", "tea"), new Values("Bob", "rice"), new Values("Ann", "salt"));
  static final Map<String, String> seen = new ConcurrentSkipListMap<>();
  static final CountDownLatch over = new CountDownLatch(2 * ORDERS.size());

  public static class Orders extends BaseRichSpout {
    private transient SpoutOutputCollector collector;
    private int sent;

    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      if (sent < ORDERS.size()) collector.emit(ORDERS.get(sent++));
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("user", "item")); }
  }

  static List<String> add(String way, List<String> basket, List<String> items) {
    List<String> result = way.equals("new list") ? new ArrayList<>(basket) : basket;
    result.addAll(items);
    return result;
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort());
    StreamBuilder builder = new StreamBuilder();
    for (String way : List.of("new list", "same list")) {
      List<String> empty = new ArrayList<>();
      builder.newStream(new Orders()).mapToPair(order -> Pair.of(order.getString(0), order.getString(1)))
          .aggregateByKey(empty, (basket, item) -> add(way, basket, List.of(item)), (left, right) -> add(way, left, right))
          .forEach(pair -> {
            seen.merge(way, " " + pair.getFirst() + "=" + pair.getSecond(), String::concat);
            over.countDown();
          });
    }
    cluster.submitTopology("finding", new Config(), builder.build());
    if (!over.await(120, TimeUnit.SECONDS)) System.out.println("SEEN a basket did not come");
    seen.forEach((way, baskets) -> System.out.println("SEEN " + way + ":" + baskets));
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Baskets.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Baskets >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
new list: Ann=[tea] Bob=[rice] Ann=[tea, salt]
same list: Ann=[tea] Bob=[tea, rice] Ann=[tea, rice, salt]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
