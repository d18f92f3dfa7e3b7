#!/bin/sh
# Guess: every file that HdfsBolt has finished gets the rotation actions, which move it or hand it on.
# Seen: a file that the bolt closes to stay within withMaxOpenFiles gets none: not then, not at the next timed rotation, and not at cleanup.
#   Its rows are written and acked, and no error is reported. The limit is 50 unless it is set.
#   What helps: a limit that is at least the number of partitions that can be open together.
# Versions: storm-hdfs and Storm 2.8.3, the bolt called directly, with Hadoop 3.4.1's local file system, on Java 17; 2027-01-04.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>files</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-client</artifactId><version>2.8.3</version></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-hdfs</artifactId><version>2.8.3</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-autocreds</artifactId><version>2.8.3</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-api</artifactId><version>3.4.1</version></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-runtime</artifactId><version>3.4.1</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >OpenFiles.java <<'JAVA'
import java.lang.reflect.Proxy;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.hdfs.bolt.HdfsBolt;
import org.apache.storm.hdfs.bolt.format.*;
import org.apache.storm.hdfs.bolt.rotation.TimedRotationPolicy;
import org.apache.storm.hdfs.bolt.sync.CountSyncPolicy;
import org.apache.storm.task.*;
import org.apache.storm.tuple.*;

public class OpenFiles {
  static Tuple tuple(String shop) {
    return (Tuple) Proxy.newProxyInstance(Tuple.class.getClassLoader(), new Class<?>[] {Tuple.class},
        (self, method, arguments) -> switch (method.getName()) {
          case "getSourceComponent", "getSourceStreamId" -> "sales";
          case "getFields" -> new Fields("shop");
          case "getValueByField", "toString" -> shop;
          default -> throw new UnsupportedOperationException(method.getName());
        });
  }

  static void run(int limit) throws Exception {
    Path folder = Files.createDirectory(Path.of("limit" + limit)).toAbsolutePath();
    Set<String> handedOn = new ConcurrentSkipListSet<>();
    List<String> calls = new CopyOnWriteArrayList<>();
    HdfsBolt bolt = new HdfsBolt().withFsUrl("file:///").withFileNameFormat(new DefaultFileNameFormat().withPath(folder.toString()))
        .withRecordFormat(new DelimitedRecordFormat()).withSyncPolicy(new CountSyncPolicy(1))
        .withRotationPolicy(new TimedRotationPolicy(15, TimedRotationPolicy.TimeUnit.SECONDS))
        .withPartitioner(row -> "/" + row.getValueByField("shop")).withMaxOpenFiles(limit)
        .addRotationAction((system, file) -> handedOn.add(file.getParent().getName()));
    TopologyContext context = new TopologyContext(
        null, new HashMap<>(), Map.of(1, "writer"), null, null, null, "sales", null, null, 1, 1, null, null, null, null, null, null, null);
    bolt.prepare(new HashMap<>(), context, new OutputCollector((IOutputCollector) Proxy.newProxyInstance(
        Tuple.class.getClassLoader(), new Class<?>[] {IOutputCollector.class}, (self, method, arguments) -> {
          calls.add(method.getName());
          return null;
        })));
    for (String shop : List.of("east", "north", "west")) bolt.execute(tuple(shop));
    if (!handedOn.isEmpty()) throw new IllegalStateException("the machine is too slow: the timer came before the last row");
    while (handedOn.isEmpty()) Thread.sleep(100);
    Thread.sleep(2000);
    bolt.cleanup();

    Set<String> written = new TreeSet<>();
    for (Path file : Files.walk(folder).filter(path -> path.toString().endsWith(".txt")).toList()) written.addAll(Files.readAllLines(file));
    System.out.println("SEEN limit " + limit + ": " + calls + ", written " + written + ", rotation actions for " + handedOn);
  }

  public static void main(String[] none) {
    CompletableFuture.delayedExecutor(180, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    try {
      run(3);
      run(2);
    } catch (Throwable error) {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -proc:none -cp 'lib/*' OpenFiles.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' OpenFiles >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
limit 3: [ack, ack, ack], written [east, north, west], rotation actions for [east, north, west]
limit 2: [ack, ack, ack], written [east, north, west], rotation actions for [north, west]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
