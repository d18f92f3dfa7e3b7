#!/bin/sh
# Guess: a nimbus that has lost its disk behaves the same with and without ZooKeeper authentication:
#   it starts, and waits for the code.
# Seen: without authentication it starts, though it does not lead. With digest authentication its start raises
#   IllegalStateException, because the check of ZooKeeper's ACLs reads each topology's conf from the local disk.
#   The message speaks of credentials, not of the lost files, and the path that it advises to delete is /storms,
#   which holds all topologies.
#   What helps: if no other nimbus has the code, delete the topologies' nodes below /storms and /assignments,
#   and submit them again.
# Versions: Storm 2.8.3, its nimbus without the Thrift server, on Java 17; 2026-12-29.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>disk</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Disk.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.daemon.nimbus.Nimbus;
import org.apache.storm.metric.StormMetricsRegistry;
import org.apache.storm.shade.net.minidev.json.JSONValue;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.shade.org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.utils.Utils;
import org.apache.storm.zookeeper.AclEnforcement;

public class Disk {
  public static void main(String[] none) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> { error.printStackTrace(); Runtime.getRuntime().halt(1); });
    CompletableFuture.delayedExecutor(180, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));
    for (String kind : List.of("open", "digest")) {
      Map<String, Object> conf = new HashMap<>(Utils.readDefaultConfig());
      conf.put("storm.zookeeper.servers", List.of("127.0.0.1"));
      conf.put("storm.zookeeper.port", server.getLocalPort());
      conf.put("storm.zookeeper.root", "/" + kind);
      conf.put("storm.local.hostname", "localhost");
      conf.put("storm.local.dir", Path.of(kind + "-disk").toAbsolutePath().toString());
      conf.put("storm.metricstore.rocksdb.location", Path.of(kind + "-metrics").toAbsolutePath().toString());
      if (kind.equals("digest")) {
        conf.put("storm.zookeeper.auth.scheme", "digest");
        conf.put("storm.zookeeper.auth.payload", "storm:example");
        conf.put("storm.zookeeper.superACL", "digest:" + DigestAuthenticationProvider.generateDigest("storm:example"));
      }
      Nimbus first = start(conf);
      while (!submit(first, "words").equals("takes a topology")) Thread.sleep(200);
      first.shutdown();
      System.out.println("SEEN " + kind + ", same disk: " + restart(conf, "second"));
      conf.put("storm.local.dir", Path.of(kind + "-new-disk").toAbsolutePath().toString());
      System.out.println("SEEN " + kind + ", empty disk: " + restart(conf, "third"));
      if (kind.equals("open")) continue;
      try (var client = org.apache.storm.zookeeper.ClientZookeeper.mkClient(conf, List.of("127.0.0.1"), server.getLocalPort(), "/" + kind,
          (state, type, path) -> {}, conf, org.apache.storm.cluster.DaemonType.NIMBUS)) {
        for (String parent : List.of("/storms", "/assignments")) {
          for (String id : client.getChildren().forPath(parent)) client.delete().forPath(parent + "/" + id);
        }
      }
      System.out.println("SEEN " + kind + ", empty disk, nodes deleted: " + restart(conf, "fourth"));
    }
    Runtime.getRuntime().halt(0);
  }

  /** The steps of Nimbus.launch, but for the Thrift server, which would listen on every address of the machine. */
  static Nimbus start(Map<String, Object> conf) throws Exception {
    boolean fixUp = (boolean) conf.get(DaemonConfig.STORM_NIMBUS_ZOOKEEPER_ACLS_FIXUP);
    if (fixUp || (boolean) conf.get(DaemonConfig.STORM_NIMBUS_ZOOKEEPER_ACLS_CHECK)) AclEnforcement.verifyAcls(conf, fixUp);
    Nimbus nimbus = new Nimbus(new HashMap<>(conf), new Nimbus.StandaloneINimbus(), new StormMetricsRegistry());
    nimbus.launchServer();
    return nimbus;
  }

  static String restart(Map<String, Object> conf, String name) throws Exception {
    Nimbus nimbus;
    try {
      nimbus = start(conf);
    } catch (IllegalStateException refused) {
      return "does not start: " + refused.getMessage().replaceAll("\\w+-\\d+-\\d+", "ID");
    }
    Thread.sleep(5000);
    String answer = submit(nimbus, name);
    nimbus.shutdown();
    return "starts, " + answer;
  }

  static String submit(Nimbus nimbus, String name) throws Exception {
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("words", new TestWordSpout());
    Path jar = Files.createTempFile("topology", ".jar");
    new java.util.jar.JarOutputStream(Files.newOutputStream(jar), new java.util.jar.Manifest()).close();
    Map<String, Object> conf = Map.of("storm.zookeeper.topology.auth.scheme", "digest", "storm.zookeeper.topology.auth.payload", "words:example");
    try {
      nimbus.submitTopology(name, jar.toString(), JSONValue.toJSONString(conf), builder.createTopology());
      return "takes a topology";
    } catch (RuntimeException refused) {
      if (!String.valueOf(refused.getMessage()).matches("(?s).*(not a leader|No nimbus leader).*")) throw refused;
      return "refuses a topology, as it does not lead";
    }
  }
}
JAVA
javac -cp 'lib/*' Disk.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Disk >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
open, same disk: starts, takes a topology
open, empty disk: starts, refuses a topology, as it does not lead
digest, same disk: starts, takes a topology
digest, empty disk: does not start: Could not find credentials for topology ID at path /storms. Don't know how to fix this automatically. Please add needed ACLs, or delete the path.
digest, empty disk, nodes deleted: starts, takes a topology
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
