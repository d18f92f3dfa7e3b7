#!/bin/sh
# Guess: Trident's Count in a RedisMapState, both with their defaults, goes on counting when a new
#   worker opens the state.
# Seen: it raises ClassCastException. The default serializer writes JSON, and reads a small Long back as an Integer,
#   which Count refuses. The state's cache hides that until a restart, or until a word comes again after 1,000 others.
#   What helps: Sum over a field that is 1, since Sum takes any Number.
# Versions: Storm and storm-redis 2.8.3, on Java 17, with Redis 7.0; 2026-12-29.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>state</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-client</artifactId><version>2.8.3</version></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-redis</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Restart.java <<'JAVA'
import java.net.*;
import java.util.*;
import org.apache.storm.redis.common.config.JedisPoolConfig;
import org.apache.storm.redis.trident.state.RedisMapState;
import org.apache.storm.trident.operation.CombinerAggregator;
import org.apache.storm.trident.operation.builtin.*;
import org.apache.storm.trident.state.*;
import org.apache.storm.trident.state.map.MapState;

public class Restart {
  static long txid;

  /** Makes the calls that persistentAggregate makes for a batch with one word. */
  static Object add(State state, CombinerAggregator aggregator, String word) {
    try {
      state.beginCommit(++txid);
      List counts = ((MapState) state).multiUpdate(List.of(List.of(word)), List.of(new CombinerValueUpdater(aggregator, 1L)));
      state.commit(txid);
      return counts.get(0);
    } catch (ClassCastException raised) {
      return raised.getClass().getSimpleName();
    }
  }

  public static void main(String[] none) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { port = free.getLocalPort(); }
    Process redis = new ProcessBuilder("redis-server", "--bind", "127.0.0.1", "--port", "" + port, "--save", "").start();
    try {
      redis.inputReader().lines().filter(line -> line.contains("Ready to accept")).findFirst().orElseThrow();
      JedisPoolConfig pool = new JedisPoolConfig.Builder().setHost("127.0.0.1").setPort(port).build();
      StateFactory factory = RedisMapState.opaque(pool);
      for (CombinerAggregator aggregator : List.of(new Count(), new Sum())) {
        String name = aggregator.getClass().getSimpleName();
        State state = factory.makeState(Map.of(), null, 0, 1);
        System.out.println("SEEN " + name + ": " + add(state, aggregator, name) + ", " + add(state, aggregator, name));
        state = factory.makeState(Map.of(), null, 0, 1);
        System.out.println("SEEN " + name + " in a new worker: " + add(state, aggregator, name));
        for (int other = 0; other <= 1000; other++) add(state, aggregator, name + other);
        System.out.println("SEEN " + name + " after 1,000 other words: " + add(state, aggregator, name + 0));
      }
    } finally {
      redis.destroyForcibly().waitFor();
    }
    System.exit(0);
  }
}
JAVA
javac -cp 'lib/*' Restart.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Restart >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
Count: 1, 2
Count in a new worker: ClassCastException
Count after 1,000 other words: ClassCastException
Sum: 1, 2
Sum in a new worker: 3
Sum after 1,000 other words: 2
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
