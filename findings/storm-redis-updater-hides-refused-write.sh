#!/bin/sh
# Guess: if Redis refuses a write, for instance because it is full, Trident's RedisStateUpdater raises an error,
#   so that the batch fails.
# Seen: the update and the commit return as usual, and the value is not in Redis. The updater sends a pipeline and does
#   not look at the answers. The program makes the calls of partitionPersist itself; no topology runs.
#   What helps: a RedisMapState, which raises the error, or an updater of one's own that reads each answer.
# Versions: Storm and storm-redis 2.8.3, on Java 17, with Redis 7.0; 2026-12-30.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>trial</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-client</artifactId><version>2.8.3</version></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-redis</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Full.java <<'JAVA'
import java.net.*;
import java.util.*;
import org.apache.storm.redis.common.config.JedisPoolConfig;
import org.apache.storm.redis.common.mapper.*;
import org.apache.storm.redis.trident.state.*;
import org.apache.storm.trident.state.map.MapState;
import org.apache.storm.trident.tuple.TridentTupleView;
import org.apache.storm.tuple.*;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

public class Full {
  static class Mapper implements RedisStoreMapper {
    @Override public String getKeyFromTuple(ITuple tuple) { return tuple.getString(0); }
    @Override public String getValueFromTuple(ITuple tuple) { return tuple.getString(1); }
    @Override public RedisDataTypeDescription getDataTypeDescription() {
      return new RedisDataTypeDescription(RedisDataTypeDescription.RedisDataType.STRING);
    }
  }

  static void batch(RedisState state, long txid, String key) {
    state.beginCommit(txid);
    new RedisStateUpdater(new Mapper()).updateState(state, List.of(TridentTupleView.createFreshTuple(new Fields("key", "value"), key, "1")), null);
    state.commit(txid);
  }

  static void show(String name, Jedis direct, String key, Runnable write) {
    String outcome = "returns";
    try {
      write.run();
    } catch (JedisDataException raised) {
      outcome = "raises " + raised.getMessage().split(" ")[0];
    }
    System.out.println("SEEN " + name + ": " + outcome + ", and Redis has " + direct.get(key));
  }

  public static void main(String[] none) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { port = free.getLocalPort(); }
    Process redis = new ProcessBuilder("redis-server", "--bind", "127.0.0.1", "--port", "" + port, "--save", "").start();
    try {
      redis.inputReader().lines().filter(line -> line.contains("Ready to accept")).findFirst().orElseThrow();
      Jedis direct = new Jedis("127.0.0.1", port, 20000);
      JedisPoolConfig pool = new JedisPoolConfig.Builder().setHost("127.0.0.1").setPort(port).setTimeout(20000).build();
      RedisState state = (RedisState) new RedisState.Factory(pool).makeState(Map.of(), null, 0, 1);
      MapState<String> map = (MapState<String>) RedisMapState.nonTransactional(pool).makeState(Map.of(), null, 0, 1);
      show("updater, with room", direct, "a", () -> batch(state, 1, "a"));
      direct.set("ballast", "x".repeat(4_000_000));
      direct.configSet("maxmemory", "3mb");
      show("updater, full", direct, "b", () -> batch(state, 2, "b"));
      show("map state, full", direct, "c", () -> map.multiPut(List.of(List.of("c")), List.of("1")));
    } finally {
      redis.destroyForcibly().waitFor();
    }
    System.exit(0);
  }
}
JAVA
javac -cp 'lib/*' Full.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Full >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
updater, with room: returns, and Redis has 1
updater, full: returns, and Redis has null
map state, full: raises OOM, and Redis has null
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
