#!/bin/sh
# Guess: data that the admin server's command "restore" has put into a ZooKeeper ensemble are kept like all others.
# Seen: three new servers were restored from one snapshot, as ZooKeeper's manual says, and each had the data.
#   They are in memory only. A server that restarts joins the others without them, and answers NoNode where the others
#   answer with data. When all have restarted, the data are gone.
#   What helps: do not use "restore". Before the first start, put the snapshot into the folder version-2 below each
#   server's dataDir. Name the file snapshot.N, where N is the answer's header last_zxid without 0x.
# Versions: ZooKeeper 3.10.0 on Java 17; 2026-12-22.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java mvn; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>restore</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.10.0</version></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.5</version></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.1.12.1</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.13</version></dependency>
    <dependency><groupId>org.eclipse.jetty.ee10</groupId><artifactId>jetty-ee10-servlet</artifactId><version>12.1.12</version></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>2.22.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Restore.java <<'JAVA'
import java.io.IOException;
import java.net.*;
import java.net.http.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;

public class Restore {
  static final int[][] ports = new int[4][];
  static final Process[] servers = new Process[4];

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(80, TimeUnit.SECONDS).execute(() -> System.exit(1));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      for (Process server : servers) if (server != null) server.destroyForcibly();
    }));
    for (int id = 1; id <= 3; id++) ports[id] = freePorts();

    for (int id = 1; id <= 3; id++) start(id, "old");
    ZooKeeper client = connect(1);
    client.create("/course", "term 2".getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    byte[] snapshot = admin(1, "snapshot?streaming=true", null);
    client.close();
    for (int id = 1; id <= 3; id++) stop(id);

    for (int id = 1; id <= 3; id++) start(id, "new");
    System.out.println("new ensemble:              " + answers());
    for (int id = 1; id <= 3; id++) admin(id, "restore", snapshot);
    System.out.println("after the restore:         " + answers());
    stop(1);
    start(1, "new");
    System.out.println("after server 1 restarted:  " + answers());
    for (int id = 1; id <= 3; id++) stop(id);
    for (int id = 1; id <= 3; id++) start(id, "new");
    System.out.println("after all have restarted:  " + answers());
    System.exit(0);
  }

  /** What each server says when a client asks it alone. */
  static List<String> answers() throws Exception {
    List<String> answers = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      ZooKeeper client = connect(id);
      try {
        answers.add(new String(client.getData("/course", false, null)));
      } catch (KeeperException refused) {
        answers.add(refused.code().name());
      }
      client.close();
    }
    return answers;
  }

  static byte[] admin(int id, String command, byte[] body) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports[id][3] + "/commands/" + command))
        .header("Authorization", "digest root:example").timeout(java.time.Duration.ofSeconds(20));
    if (body != null) request.header("Content-Type", "application/octet-stream").POST(HttpRequest.BodyPublishers.ofByteArray(body));
    HttpResponse<byte[]> response = HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    if (response.statusCode() != 200) throw new IOException(command + " answered " + response.statusCode());
    return response.body();
  }

  static ZooKeeper connect(int id) throws Exception {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper client = new ZooKeeper("127.0.0.1:" + ports[id][0], 20000, event -> connected.countDown());
    if (!connected.await(30, TimeUnit.SECONDS)) throw new IOException("no connection to server " + id);
    return client;
  }

  static void start(int id, String name) throws IOException {
    Path folder = Files.createDirectories(Path.of(name + id));
    Files.writeString(folder.resolve("myid"), "" + id);
    List<String> conf = new ArrayList<>(List.of("tickTime=1000", "initLimit=10", "syncLimit=5", "dataDir=" + folder.toAbsolutePath(),
        "clientPortAddress=127.0.0.1", "clientPort=" + ports[id][0],
        "admin.enableServer=true", "admin.serverAddress=127.0.0.1", "admin.serverPort=" + ports[id][3]));
    for (int other = 1; other <= 3; other++) conf.add("server." + other + "=127.0.0.1:" + ports[other][1] + ":" + ports[other][2]);
    Path file = Files.write(folder.resolve("zoo.cfg"), conf);
    servers[id] = new ProcessBuilder("java", "-Xmx128m", "-XX:TieredStopAtLevel=1", "-cp", "lib/*",
        "org.apache.zookeeper.server.quorum.QuorumPeerMain", file.toAbsolutePath().toString())
        .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile())).start();
  }

  static void stop(int id) throws InterruptedException {
    servers[id].destroy();
    servers[id].waitFor();
  }

  /** For clients, for the quorum, for elections, for the admin server. */
  static int[] freePorts() throws IOException {
    ServerSocket[] sockets = new ServerSocket[4];
    for (int i = 0; i < 4; i++) sockets[i] = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    int[] free = Arrays.stream(sockets).mapToInt(ServerSocket::getLocalPort).toArray();
    for (ServerSocket socket : sockets) socket.close();
    return free;
  }
}
JAVA
java -cp 'lib/*' Restore.java >seen || { cat seen; cannot "the program above failed"; }
cat >stated <<'TEXT'
new ensemble:              [NONODE, NONODE, NONODE]
after the restore:         [term 2, term 2, term 2]
after server 1 restarted:  [NONODE, term 2, term 2]
after all have restarted:  [NONODE, NONODE, NONODE]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
