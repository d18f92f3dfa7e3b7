#!/bin/sh
# Guess: a ZooKeeper server refuses a data folder that another server is using, as a Kafka broker does.
# Seen: with another client port, it starts, and both servers work, each with a tree of its own. The next start replays
#   the logs of both. The tree then has the nodes of both servers, and a node that both have changed has the value from
#   the server that was started second, although the other wrote later and was stopped last.
#   What helps: give each server its own dataDir, or start it under a lock, for example with flock.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>trial</artifactId><version>1</version>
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

cat >Trial.java <<'JAVA'
import java.io.IOException;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;

public class Trial {
  static final List<Process> processes = new CopyOnWriteArrayList<>();

  public static void main(String[] none) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> { error.printStackTrace(); System.exit(1); });
    CompletableFuture.delayedExecutor(180, TimeUnit.SECONDS).execute(() -> System.exit(1));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> processes.forEach(Process::destroyForcibly)));

    Server first = new Server();
    first.create("/shared");
    Server second = new Server();
    second.create("/b1", "/b2");
    second.client.setData("/shared", "earlier".getBytes(), -1);
    first.create("/a1", "/a2", "/a3");
    first.client.setData("/shared", "later".getBytes(), -1);
    System.out.println("the first server:  " + first.contents());
    System.out.println("the second server: " + second.contents());
    second.stop();
    first.stop();
    System.out.println("after a restart:   " + new Server().contents());
    System.exit(0);
  }

  /** A standalone server with a port of its own, always on the folder "data", and a client of it. */
  static class Server {
    final Process process;
    final ZooKeeper client;

    Server() throws Exception {
      int port;
      try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { port = socket.getLocalPort(); }
      Path conf = Files.write(Path.of(port + ".cfg").toAbsolutePath(), List.of("tickTime=2000", "dataDir=" + Path.of("data").toAbsolutePath(),
          "clientPortAddress=127.0.0.1", "clientPort=" + port, "admin.enableServer=false"));
      process = new ProcessBuilder("java", "-Xmx128m", "-XX:TieredStopAtLevel=1", "-cp", "lib/*",
          "org.apache.zookeeper.server.ZooKeeperServerMain", conf.toString())
          .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(Path.of("servers.log").toFile())).start();
      processes.add(process);
      CountDownLatch connected = new CountDownLatch(1);
      client = new ZooKeeper("127.0.0.1:" + port, 40000, event -> {
        if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connected.countDown();
      });
      if (!connected.await(50, TimeUnit.SECONDS)) throw new IOException("no connection to port " + port);
    }

    void create(String... paths) throws Exception {
      for (String path : paths) client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    String contents() throws Exception {
      return client.getChildren("/", false).stream().filter(name -> !name.equals("zookeeper")).sorted().toList()
          + ", /shared = " + new String(client.getData("/shared", false, null));
    }

    void stop() throws InterruptedException {
      client.close();
      process.destroy();
      process.waitFor();
    }
  }
}
JAVA
java -XX:TieredStopAtLevel=1 -Djava.io.tmpdir="$folder" -cp 'lib/*' Trial.java >seen 2>run.log ||
  { cat seen; tail -n 20 run.log >&2; cannot "the program above failed"; }
cat >stated <<'TEXT'
the first server:  [a1, a2, a3, shared], /shared = later
the second server: [b1, b2, shared], /shared = earlier
after a restart:   [a1, a2, a3, b1, b2, shared], /shared = earlier
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
