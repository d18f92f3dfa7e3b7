#!/bin/sh
# Guess: a stateful bolt finds its state in Redis when the same topology is submitted again, with more workers or not.
# Seen: with two workers in place of one, a task of the bolt gets its neighbour's state and another gets none, and all
#   counts begin again. The state's name holds the task's id. Storm numbers the tasks by the names of their components,
#   and a second worker brings a second task of __acker, which comes before names in lower case.
#   So the bolt's tasks move up by one. No error is raised.
#   What helps: set topology.acker.executors, and keep that number.
# Versions: Storm and storm-redis 2.8.3 in local mode, on Java 17, with Redis 7.0; 2026-12-26.
# Needs: a JDK from 17, Maven, redis-server. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
# Argument: the first of two ports on 127.0.0.1. Default: the system chooses.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn redis-server; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>state</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-redis</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Shift.java <<'JAVA'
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

public class Shift {
  static final Map<String, String> counts = new ConcurrentSkipListMap<>();
  static final Semaphore acked = new Semaphore(0);

  /** Sends a and b once. */
  public static class Words extends BaseRichSpout {
    private final Queue<String> waiting = new ArrayDeque<>(List.of("a", "b"));
    private transient SpoutOutputCollector collector;

    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      String word = waiting.poll();
      if (word != null) collector.emit(new Values(word), word);
    }
    @Override public void ack(Object id) { acked.release(); }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("word")); }
  }

  public static class Count extends BaseStatefulBolt<KeyValueState<String, Integer>> {
    private transient KeyValueState<String, Integer> state;
    private transient OutputCollector collector;
    private transient String found;

    @Override public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector given) {
      collector = given;
      found = "task " + context.getThisTaskId() + " found ";
    }
    @Override public void initState(KeyValueState<String, Integer> given) {
      state = given;
      Map<String, Integer> held = new TreeMap<>();
      state.forEach(entry -> held.put(entry.getKey(), entry.getValue()));
      found += held;
    }
    @Override public void execute(Tuple tuple) {
      String word = tuple.getString(0);
      state.put(word, state.get(word, 0) + 1);
      counts.put(word, found + " and counts " + word + "=" + state.get(word));
      collector.ack(tuple);
    }
  }

  public static void main(String[] given) throws Exception {
    int port = Integer.parseInt(given[0]);
    int redisPort;
    try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) { redisPort = free.getLocalPort(); }
    Process redis = new ProcessBuilder("redis-server", "--bind", "127.0.0.1", "--port", "" + redisPort, "--save", "").start();
    Runtime.getRuntime().addShutdownHook(new Thread(redis::destroyForcibly));
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> { redis.destroyForcibly(); Runtime.getRuntime().halt(1); });
    redis.inputReader().lines().filter(line -> line.contains("Ready to accept")).findFirst().orElseThrow();
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", port == 0 ? 0 : port + 1), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort());
    Config conf = new Config();
    conf.put(Config.TOPOLOGY_STATE_PROVIDER, "org.apache.storm.redis.state.RedisKeyValueStateProvider");
    conf.put(Config.TOPOLOGY_STATE_PROVIDER_CONFIG, "{\"jedisPoolConfig\":{\"host\":\"127.0.0.1\",\"port\":" + redisPort + "}}");
    // Storm does not register this class of its own, and a checkpoint cannot go to another worker without it.
    conf.registerSerialization(org.apache.storm.spout.CheckPointState.Action.class);
    run(cluster, conf, 1, "one worker");
    run(cluster, conf, 1, "one worker again");
    conf.setNumAckers(1);
    run(cluster, conf, 2, "two workers, one acker");
    conf.remove(Config.TOPOLOGY_ACKER_EXECUTORS);
    run(cluster, conf, 2, "two workers");
    redis.destroyForcibly().waitFor();
    Runtime.getRuntime().halt(0);
  }

  static void run(LocalCluster cluster, Config conf, int workers, String title) throws Exception {
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("words", new Words());
    builder.setBolt("count", new Count(), 2).fieldsGrouping("words", new Fields("word"));
    conf.setNumWorkers(workers);
    conf.setMessageTimeoutSecs(120);
    counts.clear();
    cluster.submitTopology("counting", conf, builder.createTopology());
    acked.acquire(2);
    System.out.println("SEEN " + title + ": " + String.join("; ", counts.values()));
    // An ack follows the commit in Redis, so the counts are saved.
    KillOptions soon = new KillOptions();
    soon.set_wait_secs(2);
    cluster.killTopologyWithOpts("counting", soon);
    while (!cluster.getTopologySummaries().isEmpty()) Thread.sleep(200);
    Thread.sleep(3000);
  }
}
JAVA
javac -cp 'lib/*' Shift.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Shift "${1:-0}" >storm.log 2>&1 ||
  { tail -n 20 storm.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' storm.log >seen
cat >stated <<'TEXT'
one worker: task 3 found {} and counts a=1; task 4 found {} and counts b=1
one worker again: task 3 found {a=1} and counts a=2; task 4 found {b=1} and counts b=2
two workers, one acker: task 3 found {a=2} and counts a=3; task 4 found {b=2} and counts b=3
two workers: task 4 found {b=3} and counts a=1; task 5 found {} and counts b=1
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
