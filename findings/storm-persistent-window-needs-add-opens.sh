#!/bin/sh
# Guess: a persistent window that works with its state in memory also works with its state in Redis,
#   on the Java that Storm asks for.
# Seen: with Redis, prepare() raises InaccessibleObjectException.
#   Storm registers AtomicInteger with Kryo for the window's own state, and Java 17 does not let Kryo read that class.
#   A state in memory is never serialized, so local tests do not show it.
#   What helps: --add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED in topology.worker.childopts.
# Versions: Storm and storm-redis 2.8.3, on Java 17, with Redis 7.0; 2026-12-25.
# Needs: a JDK from 17, Maven, redis-server. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn redis-server; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>window</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-redis</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Prepare.java <<'JAVA'
import java.net.*;
import java.util.*;
import org.apache.storm.Config;
import org.apache.storm.state.KeyValueState;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.utils.Utils;
import org.apache.storm.windowing.TupleWindow;

/** Prepares a persistent window as a worker does. The argument names the state provider. */
public class Prepare {
  static class Window extends BaseStatefulWindowedBolt<KeyValueState<String, Long>> {
    @Override public void initState(KeyValueState<String, Long> state) {}
    @Override public void execute(TupleWindow window) {}
  }

  public static void main(String[] args) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { port = free.getLocalPort(); }
    Process redis = new ProcessBuilder("redis-server", "--bind", "127.0.0.1", "--port", "" + port, "--save", "").start();
    try {
      redis.inputReader().lines().filter(line -> line.contains("Ready to accept")).findFirst().orElseThrow();
      var window = new Window().withTumblingWindow(BaseWindowedBolt.Count.of(3)).withPersistence();
      Map<String, Object> conf = new HashMap<>(Utils.readDefaultConfig());
      conf.putAll(window.getComponentConfiguration());
      conf.put(Config.TOPOLOGY_STATE_PROVIDER, "org.apache.storm." + args[0] + "KeyValueStateProvider");
      conf.put(Config.TOPOLOGY_STATE_PROVIDER_CONFIG, "{\"jedisPoolConfig\":{\"host\":\"127.0.0.1\",\"port\":" + port + "}}");
      TopologyBuilder builder = new TopologyBuilder();
      builder.setSpout("words", new org.apache.storm.testing.TestWordSpout());
      builder.setBolt("window", window).shuffleGrouping("words");
      TopologyContext context = new TopologyContext(builder.createTopology(), conf, Map.of(1, "window"), Map.of("window", List.of(1)),
          Map.of(), Map.of(), "one", ".", ".", 1, 0, List.of(1), Map.of(), Map.of(), new HashMap<>(), new HashMap<>(), null, null);
      new PersistentWindowedBoltExecutor<>(window).prepare(conf, context, new OutputCollector(null));
      System.out.println("SEEN prepared");
    } catch (RuntimeException raised) {
      System.out.println("SEEN " + raised.getClass().getSimpleName());
    } finally {
      redis.destroyForcibly().waitFor();
    }
    System.exit(0);
  }
}
JAVA
javac -cp 'lib/*' Prepare.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
try() { java -cp 'lib/*:.' "$@" 2>&1 | sed -n 's/^SEEN //p'; }
opens=--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED
seen="memory: $(try Prepare state.InMemory); Redis: $(try Prepare redis.state.Redis); opened: $(try $opens Prepare redis.state.Redis)"
stated='memory: prepared; Redis: InaccessibleObjectException; opened: prepared'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
