#!/bin/sh
# Guess: if two of three servers are restored from older copies of their folders and go on working, the third either
#   takes their data when it comes back, or is refused.
# Seen: it joins them and keeps its own data. The restored servers have used the same epoch and transaction ids again,
#   for other changes, and the third gets only those above its own last id. It lists a node that the others lack,
#   and lacks one that they list, even after a sync and after a restart of all three. It logs a digest mismatch,
#   but goes on serving clients.
#   What helps: restore all servers together, or start the third with nothing but myid in its folder.
# Versions: ZooKeeper 3.10.0 on Java 17; 2027-01-04.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>split</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.10.0</version></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.5</version></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.1.12.1</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>2.0.13</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Split.java <<'JAVA'
import java.io.IOException;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;

public class Split {
  static final int[][] ports = new int[4][3];
  static final Process[] servers = new Process[4];

  public static void main(String[] none) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> { error.printStackTrace(); System.exit(1); });
    CompletableFuture.delayedExecutor(240, TimeUnit.SECONDS).execute(() -> System.exit(1));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      for (Process server : servers) if (server != null) server.destroyForcibly();
    }));
    choosePorts();

    start(1, 2, 3);
    create("/first");
    answers(1, 2, 3);
    stop(1, 2, 3);
    for (int id = 1; id <= 2; id++) copy("server" + id, "backup" + id);

    start(1, 2, 3);
    create("/monday");
    System.out.println("before the restore:       " + answers(1, 2, 3));
    stop(1, 2, 3);

    for (int id = 1; id <= 2; id++) {
      Files.move(Path.of("server" + id), Path.of("discarded" + id));
      copy("backup" + id, "server" + id);
    }
    start(1, 2);
    create("/tuesday");
    // The restored servers must have done more than server 3 had when it stopped.
    ZooKeeper client = connect(1);
    for (int i = 0; i < 20; i++) client.setData("/first", new byte[0], -1);
    client.close();
    System.out.println("1 and 2 restored:         " + answers(1, 2));
    start(3);
    System.out.println("3 has joined them:        " + answers(1, 2, 3));
    create("/wednesday");
    System.out.println("after another create:     " + answers(1, 2, 3));
    System.out.println("3 logs a digest mismatch: " + Files.readString(Path.of("3.log")).contains("Digests are not matching"));
    stop(1, 2, 3);
    start(1, 2, 3);
    System.out.println("all have restarted:       " + answers(1, 2, 3));
    stop(3);
    Files.move(Path.of("server3"), Path.of("discarded3"));
    start(3);
    System.out.println("3 with an empty folder:   " + answers(1, 2, 3));
    System.exit(0);
  }

  /** The root's children, as each server lists them after a sync. */
  static String answers(int... ids) throws Exception {
    StringJoiner answers = new StringJoiner(" ");
    for (int id : ids) {
      ZooKeeper client = connect(id);
      CountDownLatch synced = new CountDownLatch(1);
      client.sync("/", (code, path, context) -> { if (code == 0) synced.countDown(); }, null);
      synced.await();
      answers.add(client.getChildren("/", false).stream().filter(name -> name.endsWith("day")).sorted().toList().toString());
      client.close();
    }
    return answers.toString();
  }

  static void create(String path) throws Exception {
    ZooKeeper client = connect(1);
    client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    client.close();
  }

  static ZooKeeper connect(int id) throws Exception {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper client = new ZooKeeper("127.0.0.1:" + ports[id][0], 40000, event -> {
      if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connected.countDown();
    });
    if (!connected.await(50, TimeUnit.SECONDS)) throw new IOException("no connection to server " + id);
    return client;
  }

  static void start(int... ids) throws IOException {
    for (int id : ids) {
      Path folder = Files.createDirectories(Path.of("server" + id));
      Files.writeString(folder.resolve("myid"), "" + id);
      List<String> conf = new ArrayList<>(List.of("tickTime=2000", "initLimit=10", "syncLimit=5", "dataDir=" + folder.toAbsolutePath(),
          "clientPortAddress=127.0.0.1", "clientPort=" + ports[id][0], "admin.enableServer=false"));
      for (int other = 1; other <= 3; other++) conf.add("server." + other + "=127.0.0.1:" + ports[other][1] + ":" + ports[other][2]);
      Path file = Files.write(folder.resolve("zoo.cfg"), conf);
      servers[id] = new ProcessBuilder("java", "-Xmx128m", "-XX:TieredStopAtLevel=1", "-cp", "lib/*",
          "org.apache.zookeeper.server.quorum.QuorumPeerMain", file.toAbsolutePath().toString())
          .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(Path.of(id + ".log").toFile())).start();
    }
  }

  static void stop(int... ids) throws InterruptedException {
    for (int id : ids) servers[id].destroyForcibly();
    for (int id : ids) servers[id].waitFor();
  }

  static void copy(String from, String to) throws IOException {
    try (var paths = Files.walk(Path.of(from))) {
      for (Path path : paths.toList()) Files.copy(path, Path.of(to).resolve(Path.of(from).relativize(path)));
    }
  }

  /** Three for each server: for clients, for the quorum, for elections. */
  static void choosePorts() throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      ports[1 + i / 3][i % 3] = sockets.get(i).getLocalPort();
    }
    for (ServerSocket socket : sockets) socket.close();
  }
}
JAVA
java -XX:TieredStopAtLevel=1 -cp 'lib/*' Split.java >seen 2>run.log || { cat seen; tail -n 20 run.log >&2; cannot "the program above failed"; }
cat >stated <<'TEXT'
before the restore:       [monday] [monday] [monday]
1 and 2 restored:         [tuesday] [tuesday]
3 has joined them:        [tuesday] [tuesday] [monday]
after another create:     [tuesday, wednesday] [tuesday, wednesday] [monday, wednesday]
3 logs a digest mismatch: true
all have restarted:       [tuesday, wednesday] [tuesday, wednesday] [monday, wednesday]
3 with an empty folder:   [tuesday, wednesday] [tuesday, wednesday] [tuesday, wednesday]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
