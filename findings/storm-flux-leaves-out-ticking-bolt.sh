#!/bin/sh
# Guess: every bolt of a Flux file is in the topology, also one that has no input and works only on its ticks.
# Seen: with TopologyBuilder, such a bolt runs. Flux leaves it out of the topology, without an error, since no stream leads to it.
#   What helps: a stream to the bolt from "__system" with the streamId "__tick".
# Versions: Flux and Storm 2.8.3 in local mode, on Java 17; 2027-01-04.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>flux</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }
# Of Flux, the jar alone is enough. This version of the plugin brings it without its poms.
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:2.8:copy \
  -Dartifact=org.apache.storm:flux-core:2.8.3 -DoutputDirectory=lib >maven.log 2>&1 ||
  { cat maven.log >&2; cannot "Maven did not bring Flux"; }

for name in flux flux-with-tick-stream; do
  cat >"$name.yaml" <<YAML
name: $name
spouts:
  - {id: words, className: org.apache.storm.testing.TestWordSpout}
bolts:
  - {id: counter, className: org.apache.storm.testing.TestWordCounter}
  - {id: cleaner, className: Cleaner, constructorArgs: [$name]}
streams:
  - {from: words, to: counter, grouping: {type: SHUFFLE}}
YAML
done
echo '  - {from: __system, to: cleaner, grouping: {type: SHUFFLE, streamId: __tick}}' >>flux-with-tick-stream.yaml

cat >Cleaner.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.flux.FluxBuilder;
import org.apache.storm.flux.model.*;
import org.apache.storm.flux.parser.FluxParser;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.testing.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.tuple.Tuple;

public class Cleaner extends BaseBasicBolt {
  static final Set<String> ticked = ConcurrentHashMap.newKeySet();
  private final String name;

  public Cleaner(String name) { this.name = name; }
  @Override public void execute(Tuple tick, BasicOutputCollector collector) { ticked.add(name); }
  @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  @Override public Map<String, Object> getComponentConfiguration() { return Map.of(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 1); }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("words", new TestWordSpout());
    builder.setBolt("counter", new TestWordCounter()).shuffleGrouping("words");
    builder.setBolt("cleaner", new Cleaner("builder"));
    Map<String, StormTopology> topologies = new TreeMap<>(Map.of("builder", builder.createTopology()));
    for (String name : List.of("flux", "flux-with-tick-stream")) {
      TopologyDef definition = FluxParser.parseFile(name + ".yaml", false, true, null, false);
      topologies.put(name, FluxBuilder.buildTopology(new ExecutionContext(definition, FluxBuilder.buildConfig(definition))));
    }

    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));
    LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort());
    for (String name : topologies.keySet()) cluster.submitTopology(name, new Config(), topologies.get(name));
    while (ticked.size() < 2) Thread.sleep(100);
    Thread.sleep(5000);
    topologies.forEach((name, topology) ->
        System.out.println("SEEN " + name + ": bolts " + new TreeSet<>(topology.get_bolts().keySet()) + ", ticks " + ticked.contains(name)));
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -proc:none -cp 'lib/*' Cleaner.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Cleaner >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
builder: bolts [cleaner, counter], ticks true
flux: bolts [counter], ticks false
flux-with-tick-stream: bolts [cleaner, counter], ticks true
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
