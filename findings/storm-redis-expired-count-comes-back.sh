#!/bin/sh
# Guess: when a count of a RedisMapState has expired by expireIntervalSec, it begins again at zero.
# Seen: the state's cache knows of no expiry, so the next batch adds to the old count and writes it back to Redis.
#   But if 1000 other keys have pushed it out of the cache, the count does begin again.
#   The program makes the calls of persistentAggregate itself; no topology runs.
#   What helps: localCacheSize = 0.
# Versions: Storm and storm-redis 2.8.3, on Java 17, with Redis 8.8.0; 2027-01-01.
# Needs: a JDK from 17, Maven, micromamba. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn micromamba; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>trial</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-client</artifactId><version>2.8.3</version></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-redis</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

CONDA_PKGS_DIRS="$folder/packages" micromamba create -q -y -r "$folder/mamba" -p "$folder/server" --override-channels -c conda-forge \
  redis-server=8.8.0 >mamba.log 2>&1 || { cat mamba.log >&2; cannot "micromamba did not bring the server"; }

cat >Expiry.java <<'JAVA'
import java.net.*;
import java.util.*;
import java.util.stream.IntStream;
import org.apache.storm.redis.common.config.JedisPoolConfig;
import org.apache.storm.redis.trident.state.*;
import org.apache.storm.trident.operation.builtin.Sum;
import org.apache.storm.trident.state.CombinerValueUpdater;
import org.apache.storm.trident.state.map.MapState;
import redis.clients.jedis.Jedis;

public class Expiry {
  static void add(MapState<Object> state, long txid, List<List<Object>> keys, long amount) {
    state.beginCommit(txid);
    state.multiUpdate(keys, Collections.nCopies(keys.size(), new CombinerValueUpdater(new Sum(), amount)));
    state.commit(txid);
  }

  static void show(int port, String key, Options<Object> options, int others) throws Exception {
    options.expireIntervalSec = 3;
    JedisPoolConfig pool = new JedisPoolConfig.Builder().setHost("127.0.0.1").setPort(port).setTimeout(20000).build();
    MapState<Object> state = (MapState<Object>) RedisMapState.nonTransactional(pool, options).makeState(Map.of(), null, 0, 1);
    Jedis direct = new Jedis("127.0.0.1", port, 20000);
    add(state, 1, List.of(List.of(key)), 5);
    add(state, 2, IntStream.range(0, others).mapToObj(other -> List.<Object>of(key + other)).toList(), 1);
    Thread.sleep(3500);
    String expired = direct.get(key);
    add(state, 3, List.of(List.of(key)), 1);
    System.out.println("SEEN " + key + ": 5 expires to " + expired + ", and 1 more makes " + direct.get(key));
  }

  public static void main(String[] none) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { port = free.getLocalPort(); }
    Process redis = new ProcessBuilder("server/bin/redis-server", "--bind", "127.0.0.1", "--port", "" + port, "--save", "").start();
    try {
      redis.inputReader().lines().filter(line -> line.contains("Ready to accept")).findFirst().orElseThrow();
      show(port, "with 10 other keys", new Options<>(), 10);
      show(port, "with 1000 other keys", new Options<>(), 1000);
      Options<Object> uncached = new Options<>();
      uncached.localCacheSize = 0;
      show(port, "without a cache", uncached, 10);
    } finally {
      redis.destroyForcibly().waitFor();
    }
    System.exit(0);
  }
}
JAVA
javac -cp 'lib/*' Expiry.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Expiry >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
with 10 other keys: 5 expires to null, and 1 more makes 6
with 1000 other keys: 5 expires to null, and 1 more makes 1
without a cache: 5 expires to null, and 1 more makes 1
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
