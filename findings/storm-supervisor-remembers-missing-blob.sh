#!/bin/sh
# Guess: if nimbus has lost a blob of topology.blobstore.map, the topology's workers start as soon as the blob
#   is uploaded again.
# Seen: the supervisor keeps the result of the first download, and reports its KeyNotFoundException again at each try,
#   although the blob is back. A new topology with the same blob starts on the same supervisor.
#   What helps: after the upload, restart the supervisor, or submit the topology anew.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>blob</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Blob.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.blobstore.*;
import org.apache.storm.generated.SettableBlobMeta;
import org.apache.storm.nimbus.NimbusInfo;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.utils.ServerUtils;

public class Blob {
  static final Map<String, Semaphore> opened = Map.of("old", new Semaphore(0), "new", new Semaphore(0));

  public static class Idle extends BaseRichSpout {
    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
      opened.get(conf.get(Config.TOPOLOGY_NAME)).release();
    }
    @Override public void nextTuple() {}
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("word")); }
  }

  public static void main(String[] none) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> { error.printStackTrace(); Runtime.getRuntime().halt(1); });
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));
    LocalCluster cluster = new LocalCluster.Builder().withSupervisors(0)
        .withDaemonConf(Config.STORM_ZOOKEEPER_SERVERS, List.of("127.0.0.1")).withDaemonConf(Config.STORM_ZOOKEEPER_PORT, server.getLocalPort())
        .withDaemonConf(DaemonConfig.NIMBUS_MONITOR_FREQ_SECS, 1).build();
    BlobStore store = ServerUtils.getNimbusBlobStore(cluster.getDaemonConf(), NimbusInfo.fromConf(cluster.getDaemonConf()), null);
    upload(store, "words");
    submit(cluster, store, "old");
    // Nimbus refuses to delete a blob in use, so it is taken from its disk.
    store.deleteBlob("words", null);
    cluster.addSupervisor(2, "one");
    while (complaints() == 0) Thread.sleep(500);
    System.out.println("SEEN blob lost: the supervisor logs KeyNotFoundException");
    upload(store, "words");
    submit(cluster, store, "new");
    report("blob back", "new", 60);
    int before = complaints();
    // The supervisor updates its blobs and cleans its cache every 30 s.
    report("blob back", "old", 32);
    System.out.println("SEEN meanwhile it logs KeyNotFoundException again: " + (complaints() > before + 1));
    cluster.killSupervisor("one");
    cluster.addSupervisor(2, "one");
    report("supervisor restarted", "old", 60);
    Runtime.getRuntime().halt(0);
  }

  static void submit(LocalCluster cluster, BlobStore store, String name) throws Exception {
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("idle", new Idle());
    Config conf = new Config();
    conf.put(Config.TOPOLOGY_BLOBSTORE_MAP, Map.of("words", Map.of("localname", "words.txt")));
    cluster.submitTopology(name, conf, builder.createTopology());
    // A real cluster has this blob, local mode has not. Without it the supervisor's cleanup would forget the topology, and the failure too.
    upload(store, cluster.getTopologySummaryByName(name).get_id() + "-stormjar.jar");
  }

  static void upload(BlobStore store, String key) throws Exception {
    store.createBlob(key, "one two".getBytes(), new SettableBlobMeta(BlobStoreAclHandler.WORLD_EVERYTHING), null);
  }

  static int complaints() throws Exception {
    return new String(Files.readAllBytes(Path.of("run.log"))).split("Slot - KeyNotFoundException", -1).length - 1;
  }

  static void report(String when, String name, int seconds) throws Exception {
    boolean runs = opened.get(name).tryAcquire(seconds, TimeUnit.SECONDS);
    System.out.println("SEEN " + when + ": the " + name + " topology " + (runs ? "gets its worker" : "has no worker for " + seconds + " s"));
  }
}
JAVA
javac -cp 'lib/*' Blob.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Blob >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
blob lost: the supervisor logs KeyNotFoundException
blob back: the new topology gets its worker
blob back: the old topology has no worker for 32 s
meanwhile it logs KeyNotFoundException again: true
supervisor restarted: the old topology gets its worker
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
