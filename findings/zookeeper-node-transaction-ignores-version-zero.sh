#!/bin/sh
# Guess: a transaction of node-zookeeper-client fails with BAD_VERSION if a node has changed since its version was read.
# Seen: it does, unless that version is 0, which every new node has. Then check, setData and remove all succeed,
#   and the last two destroy the newer data. The package replaces 0 with -1, which means any version.
#   Outside a transaction, setData checks version 0.
#   What helps: set a node's data once when creating it, so that its readers get a version above 0.
# Versions: node-zookeeper-client 1.1.3 on Node.js 20, ZooKeeper 3.10.0 on Java 17; 2027-01-01.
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

const stale = Buffer.from("stale");
const commit = (transaction) => promisify(transaction.commit).call(transaction);
const ways = {
  "client.setData": (path, version) => call("setData", path, stale, version),
  "transaction.check": (path, version) => commit(client.transaction().check(path, version)),
  "transaction.setData": (path, version) => commit(client.transaction().setData(path, stale, version)),
  "transaction.remove": (path, version) => commit(client.transaction().remove(path, version)),
};
for (const version of [0, 1]) {
  for (const [name, attempt] of Object.entries(ways)) {
    const path = await call("create", `/${name}-${version}`);
    // Two writes bring the node to version 2, so both 0 and 1 are out of date.
    for (const text of ["older", "newer"]) await call("setData", path, Buffer.from(text));
    const outcome = await attempt(path, version).then(() => "succeeds", (error) => error.name);
    const left = (await call("exists", path)) ? `holds "${await call("getData", path)}"` : "is gone";
    console.log(`${name}, version ${version}: ${outcome}, and the node ${left}`);
  }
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
client.setData, version 0: BAD_VERSION, and the node holds "newer"
transaction.check, version 0: succeeds, and the node holds "newer"
transaction.setData, version 0: succeeds, and the node holds "stale"
transaction.remove, version 0: succeeds, and the node is gone
client.setData, version 1: BAD_VERSION, and the node holds "newer"
transaction.check, version 1: BAD_VERSION, and the node holds "newer"
transaction.setData, version 1: BAD_VERSION, and the node holds "newer"
transaction.remove, version 1: BAD_VERSION, and the node holds "newer"
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
