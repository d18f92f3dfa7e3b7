#!/bin/sh
# Guess: if the event log is switched on with 20 %, off, and on again with 20 %, it gets 20 % of the tuples.
# Seen: it gets 40 %. Nimbus adds each percentage to the one that it has, and switching off keeps the sum.
#   So the share can only grow: after 20, 20 and 60, asking for 1 % logs every tuple.
#   What helps: to switch it on again with the same share, ask for 0 %. For a smaller share, submit the topology anew.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>sampling</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Sampling.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.storm.*;
import org.apache.storm.generated.DebugOptions;
import org.apache.storm.metric.IEventLogger;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.*;

public class Sampling {
  static final int TUPLES = 10000;
  static final Semaphore wanted = new Semaphore(0);
  static final Semaphore running = new Semaphore(0);
  static final AtomicInteger logged = new AtomicInteger();

  public static class Numbers extends BaseRichSpout {
    private transient SpoutOutputCollector collector;

    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void activate() { running.release(); }
    @Override public void nextTuple() { if (wanted.tryAcquire()) collector.emit(new Values(1)); }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("number")); }
  }

  public static class Counter implements IEventLogger {
    @Override public void prepare(Map<String, Object> conf, Map<String, Object> arguments, TopologyContext context) {}
    @Override public void log(EventInfo event) { logged.incrementAndGet(); }
    @Override public void close() {}
  }

  public static void main(String[] none) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> { error.printStackTrace(); Runtime.getRuntime().halt(1); });
    CompletableFuture.delayedExecutor(180, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));
    LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort());
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("numbers", new Numbers());
    Config conf = new Config();
    conf.setNumEventLoggers(1);
    conf.put(Config.TOPOLOGY_EVENT_LOGGER_REGISTER, List.of(Map.of("class", Counter.class.getName())));
    conf.put(Config.TASK_REFRESH_POLL_SECS, 1);
    cluster.submitTopology("numbers", conf, builder.createTopology());
    running.acquire();
    for (int percent : new int[] {20, 20, 0, 60, 1}) {
      cluster.getNimbus().debug("numbers", "", true, percent);
      Thread.sleep(3000);
      logged.set(0);
      wanted.release(TUPLES);
      for (int before = -1; wanted.availablePermits() > 0 || before != logged.get(); Thread.sleep(1500)) before = logged.get();
      DebugOptions options = cluster.getTopologyInfoByName("numbers").get_component_debug().values().iterator().next();
      System.out.println("SEEN on with " + percent + " %: nimbus has " + options.get_samplingpct() + ", logged are about "
          + 10 * Math.round(10.0 * logged.get() / TUPLES) + " %; then off");
      cluster.getNimbus().debug("numbers", "", false, 0);
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' Sampling.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Sampling >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
on with 20 %: nimbus has 20.0, logged are about 20 %; then off
on with 20 %: nimbus has 40.0, logged are about 40 %; then off
on with 0 %: nimbus has 40.0, logged are about 40 %; then off
on with 60 %: nimbus has 100.0, logged are about 100 %; then off
on with 1 %: nimbus has 101.0, logged are about 100 %; then off
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
