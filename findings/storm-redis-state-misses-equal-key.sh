#!/bin/sh
# Guess: a stateful bolt finds a value under any key that equals the one it was put under, in Redis as in memory.
# Seen: in Redis a key is Kryo's bytes, which name its class.
#   A tuple's values are a Values as emitted, and an ArrayList after Storm has serialized them for another worker.
#   The two lists are equal, but have a count each. In memory they have one.
#   What helps: a String as the key, or a copy into one class of list.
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

cat >Keys.java <<'JAVA'
import java.net.*;
import java.util.*;
import org.apache.storm.redis.common.config.JedisPoolConfig;
import org.apache.storm.redis.state.RedisKeyValueState;
import org.apache.storm.serialization.*;
import org.apache.storm.state.*;
import org.apache.storm.tuple.Values;
import org.apache.storm.utils.Utils;

public class Keys {
  static List<String> count(KeyValueState<List<Object>, Integer> state, List<List<Object>> keys) {
    for (List<Object> key : keys) state.put(key, state.get(key, 0) + 1);
    state.prepareCommit(1);
    state.commit(1);
    List<String> entries = new ArrayList<>();
    for (Map.Entry<List<Object>, Integer> entry : state) entries.add(entry.getKey() + "=" + entry.getValue());
    return entries;
  }

  public static void main(String[] none) throws Exception {
    Map<String, Object> conf = Utils.readDefaultConfig();
    List<Object> emitted = new Values("ann", "home");
    List<Object> sent = new KryoValuesDeserializer(conf).deserialize(new KryoValuesSerializer(conf).serialize(emitted));
    System.out.println("SEEN equal: " + emitted.equals(sent));
    System.out.println("SEEN memory: " + count(new InMemoryKeyValueState<>(), List.of(emitted, sent)));
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { port = free.getLocalPort(); }
    Process redis = new ProcessBuilder("redis-server", "--bind", "127.0.0.1", "--port", "" + port, "--save", "").start();
    try {
      redis.inputReader().lines().filter(line -> line.contains("Ready to accept")).findFirst().orElseThrow();
      JedisPoolConfig pool = new JedisPoolConfig.Builder().setHost("127.0.0.1").setPort(port).build();
      System.out.println("SEEN Redis: " + count(new RedisKeyValueState<>("plain", pool), List.of(emitted, sent)));
      List<List<Object>> copies = List.of(new ArrayList<>(emitted), new ArrayList<>(sent));
      System.out.println("SEEN Redis, copied: " + count(new RedisKeyValueState<>("copied", pool), copies));
    } finally {
      redis.destroyForcibly().waitFor();
    }
    System.exit(0);
  }
}
JAVA
javac -cp 'lib/*' Keys.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Keys >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
equal: true
memory: [[ann, home]=2]
Redis: [[ann, home]=1, [ann, home]=1]
Redis, copied: [[ann, home]=2]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
