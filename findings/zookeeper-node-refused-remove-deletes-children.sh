#!/bin/sh
# Guess: removeRecursive of node-zookeeper-client removes a tree if it gets the current version of the top node,
#   and removes nothing if that version is out of date.
# Seen: the top node has version 2, and its children have version 1. With the current version, the call fails with BAD_VERSION.
#   With the old version 1 it fails with the same error, but the children are gone.
#   The package sends the one version with the delete of each node, and deletes the top node last.
#   What helps: one transaction that removes the children without a version, and then the top node with its version,
#   unless that is 0 (see zookeeper-node-transaction-ignores-version-zero.sh).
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

function removeInTransaction(path, version) {
  const transaction = client.transaction().remove(`${path}/a`, -1).remove(`${path}/b`, -1).remove(path, version);
  return promisify(transaction.commit).call(transaction);
}

const ways = { removeRecursive: (path, version) => call("removeRecursive", path, version), transaction: removeInTransaction };
for (const [name, remove] of Object.entries(ways)) {
  for (const age of ["current", "old"]) {
    const path = `/${name}-${age}`;
    for (const node of [path, `${path}/a`, `${path}/b`]) {
      await call("create", node);
      await call("setData", node, Buffer.from("first"));
    }
    const stats = { old: await call("exists", path), current: await call("setData", path, Buffer.from("changed")) };
    const { version } = stats[age];
    const outcome = await remove(path, version).then(() => "succeeds", (error) => error.name);
    const left = (await call("exists", path)) ? `the children are [${(await call("getChildren", path)).sort()}]` : "the tree is gone";
    console.log(`${name}, ${age} version ${version}: ${outcome}, and ${left}`);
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
removeRecursive, current version 2: BAD_VERSION, and the children are [a,b]
removeRecursive, old version 1: BAD_VERSION, and the children are []
transaction, current version 2: succeeds, and the tree is gone
transaction, old version 1: BAD_VERSION, and the children are [a,b]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
