#!/bin/sh
# Guess: a persistent watch of ZooKeeper (addWatch) tells at least what a one-shot watch tells.
# Seen: the connection is lost for a moment, and a node changes meanwhile. After that a one-shot watch tells of
#   the change. A persistent watch says nothing, recursive or not, and a program that relies on it keeps old data.
#   What helps: read the nodes again each time the watch reports SyncConnected.
# Versions: ZooKeeper 3.10.0, client and server, on Java 17; 2026-12-22.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>watch</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.10.0</version></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.5</version></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.1.12.1</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.13</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Watches.java <<'JAVA'
import java.io.IOException;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.server.*;

public class Watches {
  static final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  static volatile boolean cut = false;

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(60, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    InetAddress loopback = InetAddress.getLoopbackAddress();
    Path data = Files.createDirectory(Path.of("data"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(loopback, 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));
    ServerSocket relay = new ServerSocket(0, 50, loopback);
    daemon(() -> { while (true) relay(relay.accept(), server.getLocalPort()); });

    ZooKeeper writer = connect(server.getLocalPort());
    writer.create("/settings", "old".getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    Map<String, Queue<String>> told = new LinkedHashMap<>();
    List<ZooKeeper> readers = new ArrayList<>();
    for (String kind : List.of("one-shot", "persistent", "recursive")) {
      Queue<String> events = new ConcurrentLinkedQueue<>();
      Watcher watcher = event -> { if (event.getPath() != null) events.add(event.getType().name()); };
      ZooKeeper reader = connect(relay.getLocalPort());
      if (kind.equals("one-shot")) reader.getData("/settings", watcher, null);
      else reader.addWatch("/settings", watcher, kind.equals("recursive") ? AddWatchMode.PERSISTENT_RECURSIVE : AddWatchMode.PERSISTENT);
      told.put(kind, events);
      readers.add(reader);
    }

    cut = true;
    for (Socket socket : sockets) socket.close();
    writer.setData("/settings", "new".getBytes(), -1);
    cut = false;
    // An answer comes after every event that the server has sent before it.
    for (ZooKeeper reader : readers) while (!answers(reader)) Thread.sleep(100);
    Map<String, String> missed = new LinkedHashMap<>();
    told.forEach((kind, events) -> missed.put(kind, events.toString()));
    System.out.println("changed while the connection was lost: " + missed);

    writer.setData("/settings", "newer".getBytes(), -1);
    for (ZooKeeper reader : readers) while (!answers(reader)) Thread.sleep(100);
    System.out.println("changed while there was a connection:  " + told);
    Runtime.getRuntime().halt(0);
  }

  /** The callback runs on the thread that delivers events, so those before it have been delivered. */
  static boolean answers(ZooKeeper reader) throws Exception {
    CompletableFuture<Integer> code = new CompletableFuture<>();
    reader.getData("/settings", false, (result, path, context, data, stat) -> code.complete(result), null);
    return code.get(20, TimeUnit.SECONDS) == 0;
  }

  static ZooKeeper connect(int port) throws Exception {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 20000, event -> connected.countDown());
    if (!connected.await(20, TimeUnit.SECONDS)) throw new IOException("no connection to ZooKeeper");
    return client;
  }

  static void relay(Socket client, int port) throws IOException {
    if (cut) { client.close(); return; }
    Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
    sockets.addAll(List.of(client, server));
    daemon(() -> { client.getInputStream().transferTo(server.getOutputStream()); return null; });
    daemon(() -> { server.getInputStream().transferTo(client.getOutputStream()); return null; });
  }

  static void daemon(Callable<?> work) {
    Thread thread = new Thread(() -> { try { work.call(); } catch (Exception closed) { /* the connection was cut */ } });
    thread.setDaemon(true);
    thread.start();
  }
}
JAVA
java -cp 'lib/*' Watches.java >seen || { cat seen; cannot "the program above failed"; }
cat >stated <<'TEXT'
changed while the connection was lost: {one-shot=[NodeDataChanged], persistent=[], recursive=[]}
changed while there was a connection:  {one-shot=[NodeDataChanged], persistent=[NodeDataChanged], recursive=[NodeDataChanged]}
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
