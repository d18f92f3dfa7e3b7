#!/bin/sh
# Guess: a ZooKeeper client whose connect string ends in a path (a chroot, such as host:2181/team) sees all
#   paths below that path.
# Seen: create answers so. The same create in a multi or a transaction answers with /team before the path. A program
#   that deletes the node by this answer gets NoNode, and the node stays: a lock, for instance, is not released.
#   getEphemerals answers with /team, too, and finds nothing when it is asked with a path of this client.
#   What helps: cut the chroot off these answers. The Python client kazoo 2.11.0 does so by itself.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>chroot</artifactId><version>1</version>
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

cat >Chroot.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.server.*;

public class Chroot {
  static final List<org.apache.zookeeper.data.ACL> open = ZooDefs.Ids.OPEN_ACL_UNSAFE;

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(60, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    Path data = Files.createDirectory(Path.of("data"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));
    connect(server.getLocalPort(), "").create("/team", null, open, CreateMode.PERSISTENT);
    ZooKeeper client = connect(server.getLocalPort(), "/team");

    System.out.println("create answers " + client.create("/lock-", null, open, CreateMode.EPHEMERAL_SEQUENTIAL));
    List<OpResult> results = client.multi(List.of(Op.create("/lock-", null, open, CreateMode.EPHEMERAL_SEQUENTIAL)));
    String path = ((OpResult.CreateResult) results.get(0)).getPath();
    System.out.println("multi answers " + path);
    try {
      client.delete(path, -1);
      System.out.println("delete of that path works");
    } catch (KeeperException refused) {
      System.out.println("delete of that path answers " + refused.code());
    }
    System.out.println("getEphemerals answers " + new TreeSet<>(client.getEphemerals()));
    System.out.println("getEphemerals of /lock answers " + client.getEphemerals("/lock"));
    Runtime.getRuntime().halt(0);
  }

  static ZooKeeper connect(int port, String chroot) throws Exception {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper client = new ZooKeeper("127.0.0.1:" + port + chroot, 20000, event -> connected.countDown());
    if (!connected.await(20, TimeUnit.SECONDS)) throw new IllegalStateException("no connection to ZooKeeper");
    return client;
  }
}
JAVA
java -cp 'lib/*' Chroot.java >seen || { cat seen; cannot "the program above failed"; }
cat >stated <<'TEXT'
create answers /lock-0000000000
multi answers /team/lock-0000000001
delete of that path answers NONODE
getEphemerals answers [/team/lock-0000000000, /team/lock-0000000001]
getEphemerals of /lock answers []
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
