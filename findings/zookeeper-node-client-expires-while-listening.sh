#!/bin/sh
# Guess: a connected client of node-zookeeper-client keeps its session as long as the server runs and the
#   program is not blocked.
# Seen: it loses the session if it only listens, and its watches fire often enough.
#   The package pings when its socket is idle, and an event that comes in counts as activity.
#   The server counts only what the client sends. So the client that hears events expires, with its ephemeral node.
#   A client that hears nothing stays, and so does Java's client with the same watches.
#   What helps: send a request, such as exists("/"), in each third of the session timeout.
# Versions: node-zookeeper-client 1.1.3 on Node.js 20, ZooKeeper 3.10.0 on Java 17; 2026-12-26.
# Needs: a JDK from 17, Maven, Node.js with npm. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
# Argument: a port on 127.0.0.1. Default: the system chooses.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java mvn node npm; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>listening</artifactId><version>1</version>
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
npm install --prefix . --cache npm-cache --ignore-scripts node-zookeeper-client@1.1.3 >npm.log 2>&1 ||
  { cat npm.log >&2; cannot "npm did not bring the package"; }

cat >clients.cjs <<'JS'
const zookeeper = require("node-zookeeper-client");
const { once } = require("node:events");
const { promisify } = require("node:util");

async function join(name, watches, asks) {
  const client = zookeeper.createClient(process.argv[2], { sessionTimeout: 9000 });
  client.connect();
  await once(client, "connected");
  client.on("expired", () => console.log(`${name} is told that its session has expired`));
  await promisify(client.create).call(client, `/${name}`, zookeeper.CreateMode.EPHEMERAL);
  for (let job = 0; job < watches; job++) await promisify(client.exists).call(client, `/job-${job}`, () => {});
  if (asks) setInterval(() => client.exists("/", () => {}), 3000);
}

process.stdin.on("end", () => process.exit()).resume();
Promise.all([join("node-hears-nothing", 0, false), join("node-listens", 40, false), join("node-listens-and-asks", 40, true)])
  .then(() => console.log("ready"));
JS

cat >Listening.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.server.*;

public class Listening {
  static final List<org.apache.zookeeper.data.ACL> open = ZooDefs.Ids.OPEN_ACL_UNSAFE;

  public static void main(String[] port) throws Exception {
    CompletableFuture.delayedExecutor(120, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    Path data = Files.createDirectory(Path.of("data"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", Integer.parseInt(port[0])), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));
    String address = "127.0.0.1:" + server.getLocalPort();

    ZooKeeper listener = connect(address);
    listener.create("/java-listens", null, open, CreateMode.EPHEMERAL);
    for (int job = 0; job < 40; job++) listener.exists("/job-" + job, event -> {});
    ZooKeeper writer = connect(address);
    Process node = new ProcessBuilder("node", "clients.cjs", address).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    if (!"ready".equals(node.inputReader().readLine())) Runtime.getRuntime().halt(1);

    // One watch fires in each half second, for 20 s. The session timeout is 9 s.
    for (int job = 0; job < 40; job++) {
      writer.create("/job-" + job, null, open, CreateMode.PERSISTENT);
      Thread.sleep(500);
    }
    for (String name : List.of("java-listens", "node-hears-nothing", "node-listens", "node-listens-and-asks")) {
      System.out.println(name + ": its ephemeral node is " + (writer.exists("/" + name, false) == null ? "gone" : "there"));
    }
    node.getOutputStream().close();
    node.inputReader().lines().forEach(System.out::println);
    Runtime.getRuntime().halt(0);
  }

  static ZooKeeper connect(String address) throws Exception {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper client = new ZooKeeper(address, 9000, event -> connected.countDown());
    if (!connected.await(20, TimeUnit.SECONDS)) throw new IllegalStateException("no connection to ZooKeeper");
    return client;
  }
}
JAVA
java -cp 'lib/*' Listening.java "${1:-0}" >seen || { cat seen; cannot "the program above failed"; }
cat >stated <<'TEXT'
java-listens: its ephemeral node is there
node-hears-nothing: its ephemeral node is there
node-listens: its ephemeral node is gone
node-listens-and-asks: its ephemeral node is there
node-listens is told that its session has expired
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
