#!/bin/sh
# Guess: after deactivate, the tuples under way are finished. The wait of kill is there for that, too.
# Seen: that holds for a plain bolt. A stateful bolt's tuple is acked only with the next checkpoint,
#   and the spout that triggers checkpoints is deactivated with the others.
#   So the bolt has acked the tuple, but no checkpoint comes, and the spout gets no ack.
#   What helps: let your spouts stop by themselves, and deactivate or kill when they have all their acks.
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

cat >Drain.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.generated.KillOptions;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.state.KeyValueState;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

public class Drain {
  static final Queue<String> waiting = new ConcurrentLinkedQueue<>();
  static final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
  static final Semaphore arrived = new Semaphore(0);
  static final Semaphore stopped = new Semaphore(0);
  static final Semaphore released = new Semaphore(0);
  static final Semaphore counted = new Semaphore(0);

  public static class Words extends BaseRichSpout {
    private transient SpoutOutputCollector collector;

    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      String word = waiting.poll();
      if (word != null) collector.emit(new Values(word), word);
    }
    @Override public void ack(Object id) { answers.add("an ack"); }
    @Override public void fail(Object id) { answers.add("a fail"); }
    @Override public void deactivate() { stopped.release(); }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("word")); }
  }

  /** Keeps the word "last" under way until the spout has stopped. Other tuples pass meanwhile. */
  public static class Delay extends BaseRichBolt {
    private transient OutputCollector collector;

    @Override public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector given) { collector = given; }
    @Override public void execute(Tuple tuple) {
      Runnable pass = () -> { collector.emit(tuple, tuple.getValues()); collector.ack(tuple); };
      if (tuple.getString(0).equals("first")) pass.run();
      else new Thread(() -> { arrived.release(); released.acquireUninterruptibly(); pass.run(); }).start();
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("word")); }
  }

  public static class Plain extends BaseBasicBolt {
    @Override public void execute(Tuple tuple, BasicOutputCollector collector) { counted.release(); }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }

  public static class Stateful extends BaseStatefulBolt<KeyValueState<String, Integer>> {
    private transient KeyValueState<String, Integer> state;
    private transient OutputCollector collector;

    @Override public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector given) { collector = given; }
    @Override public void initState(KeyValueState<String, Integer> given) { state = given; }
    @Override public void execute(Tuple tuple) {
      state.put(tuple.getString(0), 1);
      collector.ack(tuple);
      counted.release();
    }
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));
    LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort());
    run(cluster, "plain");
    run(cluster, "stateful");
    Runtime.getRuntime().halt(0);
  }

  static void run(LocalCluster cluster, String kind) throws Exception {
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("words", new Words());
    builder.setBolt("delay", new Delay()).shuffleGrouping("words");
    BoltDeclarer last = kind.equals("plain") ? builder.setBolt("count", new Plain()) : builder.setBolt("count", new Stateful());
    last.shuffleGrouping("delay");
    Config conf = new Config();
    conf.setMessageTimeoutSecs(120);
    cluster.submitTopology(kind, conf, builder.createTopology());
    waiting.add("first");
    System.out.println("SEEN " + kind + ", active: " + answers.take());
    waiting.add("last");
    arrived.acquire();
    stopped.drainPermits();
    cluster.deactivate(kind);
    stopped.acquire();
    // A checkpoint that has begun may end. They come once a second.
    Thread.sleep(3000);
    released.release();
    counted.acquire(2);
    String answer = answers.poll(15, TimeUnit.SECONDS);
    System.out.println("SEEN " + kind + ", deactivated: " + (answer == null ? "nothing for 15 s" : answer));
    cluster.activate(kind);
    if (answer == null) System.out.println("SEEN " + kind + ", activated again: " + answers.take());
    KillOptions soon = new KillOptions();
    soon.set_wait_secs(0);
    cluster.killTopologyWithOpts(kind, soon);
    while (!cluster.getTopologySummaries().isEmpty()) Thread.sleep(200);
    Thread.sleep(5000);
  }
}
JAVA
javac -cp 'lib/*' Drain.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Drain >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
plain, active: an ack
plain, deactivated: an ack
stateful, active: an ack
stateful, deactivated: nothing for 15 s
stateful, activated again: an ack
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
