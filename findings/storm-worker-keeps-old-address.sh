#!/bin/sh
# Guess: if a machine comes back with a new address, the workers on other machines follow it as soon as nimbus has put
#   that address into the assignment.
# Seen: machine B is back before nimbus has moved its tasks, with the same supervisor id and port. The assignment gets
#   the new address, and A's supervisor knows it. A's worker goes on trying the old one, since it tells its connections
#   apart by supervisor id and port alone. Tuples go from B to A, but none goes from A to B in the 45 s observed.
#   What helps: restart the topology's workers on the other machines.
# Versions: Storm 2.8.3 in local mode with its Netty transport, on Java 17; 2027-01-04.
# Needs: a JDK from 17, Maven, and Linux with unshare and ip: the addresses exist only on the loopback device of
#   a new network namespace. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn unshare ip; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
unshare -rn true || cannot "no network namespace"
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>move</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Move.java <<'JAVA'
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.regex.Pattern;
import org.apache.storm.*;
import org.apache.storm.daemon.supervisor.*;
import org.apache.storm.generated.Assignment;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.Utils;

public class Move {
  static final Set<String> heard = ConcurrentHashMap.newKeySet();
  static volatile String address;

  /** Each worker has one such spout and one such bolt. A tuple names the machine that sends it. */
  public static class Caller extends BaseRichSpout {
    SpoutOutputCollector collector;
    String machine;
    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
      this.collector = collector;
      machine = machine(context);
    }
    @Override public void nextTuple() { collector.emit(new Values(machine)); Utils.sleep(100); }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("machine")); }
  }

  public static class Listener extends BaseBasicBolt {
    String machine;
    @Override public void prepare(Map<String, Object> conf, TopologyContext context) { machine = machine(context); }
    @Override public void execute(Tuple tuple, BasicOutputCollector collector) {
      if (!tuple.getString(0).equals(machine)) heard.add(tuple.getString(0) + " to " + machine);
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }

  static String machine(TopologyContext context) { return context.getThisWorkerPort() == 6700 ? "A" : "B"; }

  public static void main(String[] none) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> { error.printStackTrace(); Runtime.getRuntime().halt(1); });
    CompletableFuture.delayedExecutor(300, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    ip("link set lo up");
    ip("address add 192.0.2.1/32 dev lo");
    ip("address add 192.0.2.2/32 dev lo");
    // With this setting, the workers of local mode talk over TCP, as real ones do.
    LocalCluster cluster = new LocalCluster.Builder().withSupervisors(0).withDaemonConf(Config.STORM_LOCAL_MODE_ZMQ, true)
        .withDaemonConf(DaemonConfig.NIMBUS_MONITOR_FREQ_SECS, 1).build();
    // Stands in for storm.local.hostname, which all daemons of one process would share.
    Utils.setInstance(new Utils() { @Override protected String hostnameImpl() { return address; } });
    Supervisor a = boot(cluster, "A", "192.0.2.1", 6700);
    Supervisor b = boot(cluster, "B", "192.0.2.2", 6701);
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("caller", new Caller(), 2);
    builder.setBolt("listener", new Listener(), 2).allGrouping("caller");
    Config conf = new Config();
    conf.setNumWorkers(2);
    conf.setNumAckers(0);
    cluster.submitTopology("calls", conf, builder.createTopology());
    report("at first");

    halt(cluster, b);
    b = boot(cluster, "B", "192.0.2.2", 6701);
    report("B is back with the same address");

    halt(cluster, b);
    ip("address del 192.0.2.2/32 dev lo");
    ip("address add 192.0.2.3/32 dev lo");
    boot(cluster, "B", "192.0.2.3", 6701);
    report("B is back with a new address");
    for (Assignment assignment : a.getStormClusterState().assignmentsInfo().values()) {
      System.out.println("SEEN A's supervisor knows the addresses " + new TreeMap<>(assignment.get_node_host()));
    }
    String log = new String(Files.readAllBytes(Path.of("run.log")));
    String last = Pattern.compile("connection attempt \\d+ to \\S*/(\\S+) failed").matcher(log).results()
        .map(match -> match.group(1)).reduce("nowhere", (earlier, later) -> later);
    System.out.println("SEEN the last failed connection was to " + last);

    halt(cluster, a);
    boot(cluster, "A", "192.0.2.1", 6700);
    report("A's worker has restarted too");
    Runtime.getRuntime().halt(0);
  }

  static Supervisor boot(LocalCluster cluster, String id, String at, int port) throws Exception {
    // LocalCluster would give a new port to each supervisor; a real one keeps its own.
    var counter = LocalCluster.class.getDeclaredField("portCounter");
    counter.setAccessible(true);
    counter.setInt(cluster, port);
    address = at;
    return cluster.addSupervisor(1, id);
  }

  static void halt(LocalCluster cluster, Supervisor supervisor) throws Exception {
    supervisor.shutdownAllWorkers(null, ReadClusterState.THREAD_DUMP_ON_ERROR);
    cluster.killSupervisor(supervisor.getId());
  }

  /** Waits for tuples in one direction, and then up to 45 s for the other. */
  static void report(String when) throws Exception {
    heard.clear();
    while (heard.isEmpty()) Thread.sleep(200);
    for (int i = 0; i < 45 && heard.size() < 2; i++) Thread.sleep(1000);
    System.out.println("SEEN " + when + ": tuples go from " + new TreeSet<>(heard));
  }

  static void ip(String words) throws Exception {
    if (new ProcessBuilder(("ip " + words).split(" ")).inheritIO().start().waitFor() != 0) throw new IllegalStateException("ip " + words);
  }
}
JAVA
javac -cp 'lib/*' Move.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
unshare -rn java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Move >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
at first: tuples go from [A to B, B to A]
B is back with the same address: tuples go from [A to B, B to A]
B is back with a new address: tuples go from [B to A]
A's supervisor knows the addresses {A=192.0.2.1, B=192.0.2.3}
the last failed connection was to 192.0.2.2:6701
A's worker has restarted too: tuples go from [A to B, B to A]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
