#!/bin/sh
# Guess: RedisLookupBolt only reads, so a replayed tuple gets the same answer as before.
# Seen: that holds for a STRING. For a LIST, each lookup removes the first item from Redis. The same tuple gets "tea",
#   then "rice", then null, and the list is gone. The program calls the bolt itself; no topology runs.
#   What helps: a bolt of one's own that reads the list with LRANGE.
# Versions: Storm and storm-redis 2.8.3, on Java 17, with Redis 7.0; 2027-01-01.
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

cat >Lookup.java <<'JAVA'
import java.net.*;
import java.util.*;
import org.apache.storm.redis.bolt.RedisLookupBolt;
import org.apache.storm.redis.common.config.JedisPoolConfig;
import org.apache.storm.redis.common.mapper.*;
import org.apache.storm.redis.common.mapper.RedisDataTypeDescription.RedisDataType;
import org.apache.storm.task.*;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.tuple.*;
import redis.clients.jedis.Jedis;

public class Lookup {
  record Mapper(RedisDataType type) implements RedisLookupMapper {
    @Override public String getKeyFromTuple(ITuple tuple) { return tuple.getString(0); }
    @Override public String getValueFromTuple(ITuple tuple) { return null; }
    @Override public RedisDataTypeDescription getDataTypeDescription() { return new RedisDataTypeDescription(type); }
    @Override public List<Values> toTuple(ITuple tuple, Object value) { return List.of(new Values(value)); }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("item")); }
  }

  static void show(JedisPoolConfig pool, Jedis direct, RedisDataType type, String key) {
    List<Object> answers = new ArrayList<>();
    RedisLookupBolt bolt = new RedisLookupBolt(pool, new Mapper(type));
    bolt.prepare(Map.of(), null, new OutputCollector(null) {
      @Override public List<Integer> emit(String stream, Collection<Tuple> anchors, List<Object> values) {
        answers.addAll(values);
        return List.of();
      }
      @Override public void ack(Tuple tuple) {}
      @Override public void reportError(Throwable error) { throw new IllegalStateException(error); }
    });
    GeneralTopologyContext context = new GeneralTopologyContext(
        null, Map.of(), Map.of(1, "keys"), null, Map.of("keys", Map.of("default", new Fields("key"))), "finding");
    for (int attempt = 0; attempt < 3; attempt++) bolt.execute(new TupleImpl(context, new Values(key), "keys", 1, "default"));
    System.out.println("SEEN " + type + ": " + answers + ", and the key is " + (direct.exists(key) ? "there" : "gone"));
  }

  public static void main(String[] none) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { port = free.getLocalPort(); }
    Process redis = new ProcessBuilder("redis-server", "--bind", "127.0.0.1", "--port", "" + port, "--save", "").start();
    try {
      redis.inputReader().lines().filter(line -> line.contains("Ready to accept")).findFirst().orElseThrow();
      Jedis direct = new Jedis("127.0.0.1", port, 20000);
      JedisPoolConfig pool = new JedisPoolConfig.Builder().setHost("127.0.0.1").setPort(port).setTimeout(20000).build();
      direct.set("favourite", "tea");
      direct.rpush("cart", "tea", "rice");
      show(pool, direct, RedisDataType.STRING, "favourite");
      show(pool, direct, RedisDataType.LIST, "cart");
    } finally {
      redis.destroyForcibly().waitFor();
    }
    System.exit(0);
  }
}
JAVA
javac -cp 'lib/*' Lookup.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Lookup >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
STRING: [tea, tea, tea], and the key is there
LIST: [tea, rice, null], and the key is gone
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
