#!/bin/sh
# Guess: mkdirp of node-zookeeper-client gives its data and mode to the last node, and creates plain, empty parents.
# Seen: each missing parent gets the data and the mode too. So registering an ephemeral /workers/a makes /workers itself
#   ephemeral, and fails. That parent stays, and can have no children. The same call works if the parent exists.
#   What helps: call mkdirp with only the parent's path, and then create.
# Versions: node-zookeeper-client 1.1.3 on Node.js 20, ZooKeeper 3.10.0 on Java 17; 2027-01-02.
# Needs: a JDK from 17, Maven, Node.js with npm. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java mvn node npm; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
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
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.13</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }
npm install --prefix . --cache npm-cache --ignore-scripts node-zookeeper-client@1.1.3 >npm.log 2>&1 ||
  { cat npm.log >&2; cannot "npm did not bring the package"; }

cat >client.mjs <<'JS'
import { once } from "node:events";
import { promisify } from "node:util";
import zookeeper from "node-zookeeper-client";

setTimeout(() => process.exit(1), 60000);
const client = zookeeper.createClient(process.argv[2]);
const call = (method, ...args) => promisify(client[method]).call(client, ...args);
client.connect();
await once(client, "connected");

await call("mkdirp", "/prepared");
for (const [parent, mode] of [["/config", "PERSISTENT"], ["/workers", "EPHEMERAL"], ["/prepared", "EPHEMERAL"]]) {
  const attempt = call("mkdirp", `${parent}/a`, Buffer.from("data of a"), zookeeper.CreateMode[mode]);
  const outcome = await attempt.then(() => "succeeds", (error) => error.name);
  const kind = (await call("exists", parent)).ephemeralOwner.some((byte) => byte !== 0) ? "ephemeral" : "persistent";
  console.log(`${mode} ${parent}/a: ${outcome}; the parent is ${kind}, and holds "${(await call("getData", parent)) ?? ""}"`);
}
process.exit(0);
JS

cat >Server.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import org.apache.zookeeper.server.*;

public class Server {
  public static void main(String[] none) throws Exception {
    Path data = Files.createDirectory(Path.of("data"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));
    Process node = new ProcessBuilder("node", "client.mjs", "127.0.0.1:" + server.getLocalPort()).inheritIO().start();
    Runtime.getRuntime().halt(node.waitFor());
  }
}
JAVA
java -cp 'lib/*' Server.java >seen || { cat seen; cannot "the program above failed"; }
cat >stated <<'TEXT'
PERSISTENT /config/a: succeeds; the parent is persistent, and holds "data of a"
EPHEMERAL /workers/a: NO_CHILDREN_FOR_EPHEMERALS; the parent is ephemeral, and holds "data of a"
EPHEMERAL /prepared/a: succeeds; the parent is persistent, and holds ""
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
