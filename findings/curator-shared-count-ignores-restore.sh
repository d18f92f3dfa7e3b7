#!/bin/sh
# Guess: after ZooKeeper has been restored from an older copy and the client has reconnected, a SharedCount shows
#   what the server has.
# Seen: it keeps the value from before the restore, although the same client reads the restored one from the node.
#   Its trySetCount fails every time. Its setCount changes the node, but not what getCount gives.
#   What helps: after a restore, close the SharedCount and start a new one.
# Versions: Curator 5.9.0 and ZooKeeper 3.9.4, on Java 17; 2027-01-04.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>count</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>5.9.0</version></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.9.4</version></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.5</version></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.1.12.1</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Count.java <<'JAVA'
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.shared.SharedCount;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.server.*;

public class Count {
  static ZooKeeperServer server;
  static ServerCnxnFactory listener;
  static int port;

  public static void main(String[] none) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> { error.printStackTrace(); Runtime.getRuntime().halt(1); });
    CompletableFuture.delayedExecutor(120, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    start(Files.createDirectory(Path.of("data")));
    CuratorFramework client = CuratorFrameworkFactory.newClient("127.0.0.1:" + port, 8000, 5000, new RetryNTimes(60, 500));
    client.start();
    SharedCount count = new SharedCount(client, "/count", 0);
    count.start();
    count.setCount(1);
    stop();
    copy(Path.of("data"), Path.of("backup"));
    start(Path.of("data"));
    for (int value = 2; value <= 50; value++) count.setCount(value);
    report("before the restore", client, count);

    stop();
    start(Path.of("backup"));
    report("after the restore", client, count);
    int successes = 0;
    for (int i = 0; i < 10; i++) if (count.trySetCount(count.getVersionedValue(), count.getCount() + 1)) successes++;
    System.out.println("trySetCount succeeds " + successes + " times of 10");
    count.setCount(7);
    report("after its own setCount(7)", client, count);

    count.close();
    SharedCount fresh = new SharedCount(client, "/count", 0);
    fresh.start();
    report("a new SharedCount", client, fresh);
    System.out.println("its trySetCount succeeds: " + fresh.trySetCount(fresh.getVersionedValue(), 8));
    Runtime.getRuntime().halt(0);
  }

  /** Reading the node waits for a connection; the pause leaves time for watches and listeners. */
  static void report(String when, CuratorFramework client, SharedCount count) throws Exception {
    int stored = ByteBuffer.wrap(client.getData().forPath("/count")).getInt();
    Thread.sleep(3000);
    System.out.println(when + ": the server has " + stored + ", getCount gives " + count.getCount());
  }

  static void start(Path data) throws Exception {
    server = new ZooKeeperServer(data.toFile(), data.toFile(), 500);
    listener = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", port), 60);
    listener.startup(server);
    port = listener.getLocalPort();
  }

  static void stop() throws IOException {
    listener.shutdown();
    server.getTxnLogFactory().close();
  }

  static void copy(Path from, Path to) throws IOException {
    try (var paths = Files.walk(from)) {
      for (Path path : paths.toList()) Files.copy(path, to.resolve(from.relativize(path)));
    }
  }
}
JAVA
java -XX:TieredStopAtLevel=1 -cp 'lib/*' Count.java >seen 2>run.log || { cat seen; tail -n 20 run.log >&2; cannot "the program above failed"; }
cat >stated <<'TEXT'
before the restore: the server has 50, getCount gives 50
after the restore: the server has 1, getCount gives 50
trySetCount succeeds 0 times of 10
after its own setCount(7): the server has 7, getCount gives 50
a new SharedCount: the server has 7, getCount gives 7
its trySetCount succeeds: true
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
