#!/bin/sh
# Guess: a supervisor that is restarted with another port in supervisor.slots.ports simply offers the new slot.
# Seen: nimbus counts the old port as a failed slot, and after about 30 seconds puts the healthy supervisor on its
#   blacklist. That shuts out the whole host: a new topology also avoids another supervisor there, which has not changed
#   and has the most free slots. The cluster's summary still lists them all. A restart with the same port does no harm.
#   What helps: restart nimbus after the change.
# Versions: Storm 2.8.3 on Java 17; 2027-01-04.
# Needs: a JDK from 17, Maven, ip, and an unshare that may create user namespaces.
#   Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java mvn ip unshare; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>trial</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Trial.java <<'JAVA'
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.jar.*;
import org.apache.storm.StormSubmitter;
import org.apache.storm.generated.*;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.utils.*;

public class Trial {
  static final Map<Integer, String> owners = new HashMap<>();

  public static void main(String[] none) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> { error.printStackTrace(); System.exit(1); });
    CompletableFuture.delayedExecutor(400, TimeUnit.SECONDS).execute(() -> System.exit(1));
    File data = new File("zookeeper");
    ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 2181), 100).startup(new ZooKeeperServer(data, data, 2000));
    new JarOutputStream(Files.newOutputStream(Path.of("empty.jar")), new Manifest()).close();
    System.setProperty("storm.jar", "empty.jar");

    Process nimbus = nimbus();
    Process changing = supervisor("changing", "127.0.0.1", 6700);
    supervisor("neighbour", "127.0.0.1", 6710, 6711, 6712, 6713, 6714);
    supervisor("remote", "127.0.0.2", 6720, 6721);
    System.out.println("SEEN at first:                 " + place("first"));

    stop(changing);
    supervisor("changing", "127.0.0.1", 6701);
    for (int i = 0; i < 90 && !blacklisted(); i++) Thread.sleep(1000);
    System.out.println("SEEN the new port blacklists:  " + blacklisted());
    System.out.println("SEEN with the new port:        " + place("second"));

    stop(nimbus);
    nimbus();
    System.out.println("SEEN after nimbus's restart:   " + place("third"));
    System.exit(0);
  }

  static boolean blacklisted() throws Exception {
    return Files.readString(Path.of("nimbus/log")).contains("are blacklisted");
  }

  /** Submits a topology of one worker, tells which supervisor gets it, and kills it again. */
  static String place(String name) throws Exception {
    while (supervisors() < 3) Thread.sleep(1000);
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("words", new TestWordSpout());
    StormSubmitter.submitTopology(name, Map.of("topology.workers", 1), builder.createTopology());
    try (NimbusClient connection = connect()) {
      Nimbus.Iface nimbus = connection.getClient();
      while (nimbus.getTopologyInfoByName(name).get_executors().isEmpty()) Thread.sleep(200);
      int port = nimbus.getTopologyInfoByName(name).get_executors().get(0).get_port();
      KillOptions atOnce = new KillOptions();
      atOnce.set_wait_secs(0);
      nimbus.killTopologyWithOpts(name, atOnce);
      return supervisors() + " supervisors, the topology goes to " + owners.get(port);
    }
  }

  /** 0 as long as nimbus does not answer. */
  static int supervisors() {
    try (NimbusClient connection = connect()) {
      return connection.getClient().getClusterInfo().get_supervisors_size();
    } catch (Exception notYet) {
      return 0;
    }
  }

  static NimbusClient connect() { return NimbusClient.Builder.withConf(Utils.readStormConfig()).build(); }

  static Process nimbus() throws Exception { return start("nimbus", "nimbus.Nimbus", "storm.local.hostname: 127.0.0.1"); }

  static Process supervisor(String name, String host, int... ports) throws Exception {
    for (int port : ports) owners.put(port, name);
    return start(name, "supervisor.Supervisor", "storm.local.hostname: " + host,
        "supervisor.slots.ports: " + Arrays.toString(ports), "supervisor.thrift.port: " + (ports[0] + 1000));
  }

  /** Each daemon has a folder of its own. */
  static Process start(String name, String daemon, String... settings) throws Exception {
    Path folder = Files.createDirectories(Path.of(name).toAbsolutePath());
    Files.writeString(folder.resolve("storm.yaml"), String.join("\n", settings) + "\nstorm.local.dir: " + folder.resolve("data"));
    return new ProcessBuilder("java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-Dstorm.home=" + folder.getParent(),
        "-Djava.io.tmpdir=" + folder, "-cp", folder + ":lib/*", "org.apache.storm.daemon." + daemon)
        .redirectErrorStream(true).redirectOutput(folder.resolve("log").toFile()).start();
  }

  static void stop(Process daemon) throws InterruptedException {
    daemon.destroy();
    daemon.waitFor();
  }
}
JAVA
ln -s lib lib-worker
# Storm's daemons listen on all interfaces, so they get a network with nothing but loopback. They all end with the program.
unshare --map-root-user --net --pid --mount-proc --kill-child \
  sh -c 'ip link set lo up && java -XX:TieredStopAtLevel=1 -cp "lib/*" Trial.java' >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
at first:                 3 supervisors, the topology goes to neighbour
the new port blacklists:  true
with the new port:        3 supervisors, the topology goes to remote
after nimbus's restart:   3 supervisors, the topology goes to neighbour
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
