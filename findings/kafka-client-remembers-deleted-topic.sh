#!/bin/sh
# Guess: once a forced refresh has told a Consumer of @platformatic/kafka that a topic is gone, it forgets the topic.
# Seen: the next plain metadata() returns the deleted topic again. When the topic is created anew with fewer
#   partitions, the first listOffsets() fails in spite of its retries, and the same call then succeeds.
#   What helps: metadata() with forceUpdate before listOffsets().
# Versions: @platformatic/kafka 2.15.0 on Node 24, Kafka 4.4.0 on Java 17; 2026-12-31.
# Needs: a JDK from 17, Maven, Node 24. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java mvn node npm; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
broker=
trap '[ -z "$broker" ] || { kill -9 "$broker"; wait "$broker"; } 2>/dev/null; rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>trial</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

echo '{}' >package.json
npm install --ignore-scripts @platformatic/kafka@2.15.0 >npm.log 2>&1 || { cat npm.log >&2; cannot "npm did not bring the package"; }
find_port() { node -e 'const s = net.createServer().listen(0, "127.0.0.1", () => { console.log(`${s.address().port}`); s.close(); })'; }
address=127.0.0.1:$(find_port)
controller=127.0.0.1:$(find_port)
cat >server.properties <<CONFIG
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@$controller
listeners=PLAINTEXT://$address,CONTROLLER://$controller
controller.listener.names=CONTROLLER
log.dirs=$folder/logs
CONFIG
java -cp 'lib/*' kafka.tools.StorageTool format -t ZmluZGluZ3MtY2x1c3Rlcg -c server.properties >format.log 2>&1 ||
  { cat format.log >&2; cannot "Kafka did not format its folder"; }
java -XX:TieredStopAtLevel=1 -cp 'lib/*' kafka.Kafka server.properties >broker.log 2>&1 &
broker=$!

cat >trial.mjs <<'JS'
import { setTimeout as pause } from "node:timers/promises";
import { Admin, Consumer } from "@platformatic/kafka";

const options = { clientId: "trial", bootstrapBrokers: [process.argv[2]], timeout: 60000 };
const admin = new Admin({ ...options, retries: 120 });
const consumer = new Consumer({ ...options, groupId: "trial", metadataMaxAge: 300000 });
const topics = ["orders"];
const show = async (name, call) => console.log(`SEEN ${name}: ${await call.then((count) => `${count} partitions`, () => "an error")}`);
const describe = async (more) => (await consumer.metadata({ topics, ...more })).topics.get("orders").partitions.length;
const listOffsets = async () => (await consumer.listOffsets({ topics })).get("orders").length;
// The broker learns of a change a moment after the controller.
const settle = (change) => change.then(() => pause(4000));

await settle(admin.createTopics({ topics, partitions: 3, replicas: 1 }));
await show("offsets", listOffsets());
await settle(admin.deleteTopics({ topics }));
await show("deleted, forced metadata", describe({ forceUpdate: true }));
await show("deleted, plain metadata", describe({}));
await settle(admin.createTopics({ topics, partitions: 2, replicas: 1 }));
await show("created anew, offsets", listOffsets());
await show("the same call again", listOffsets());
await settle(admin.deleteTopics({ topics }));
await settle(admin.createTopics({ topics, partitions: 1, replicas: 1 }));
await show("created anew, offsets after forced metadata", describe({ forceUpdate: true }).then(listOffsets));
await Promise.all([admin.close(), consumer.close()]);
JS
node trial.mjs "$address" >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
offsets: 3 partitions
deleted, forced metadata: an error
deleted, plain metadata: 3 partitions
created anew, offsets: an error
the same call again: 2 partitions
created anew, offsets after forced metadata: 1 partitions
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
