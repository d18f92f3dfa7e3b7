/** Checks pipelines from a real Kafka into Redis. The user's Redis must get no connection, and Kafka no commit. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { type CheckReport, checkTopology } from "../../../src/index.ts";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import { assertExpectation } from "../../corpus/expectation.ts";
import { createTemporaryDirectory, repositoryRoot, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { KafkaBroker } from "../kafka/kafka-broker.ts";
import { toMessages, withAdmin, withProducer } from "../kafka/kafka-clients.ts";
import { createJavaCheck, type JavaCheck } from "./java-check.ts";

const corpus = join(repositoryRoot, "test", "corpus", "kafka");

describe("check of a pipeline from Kafka into Redis", { skip: interopSkipped }, () => {
  const resources = new AsyncDisposableStack();
  let java: JavaCheck;
  let broker: KafkaBroker;
  let zooKeeper: string;
  before(async () => {
    java = resources.use(await createJavaCheck());
    const directory = resources.use(await createTemporaryDirectory());
    zooKeeper = resources.adopt(await startOurs(1), (ours) => ours.stop()).connectString;
    broker = resources.use(await KafkaBroker.startOnZooKeeper(directory.path, 1, zooKeeper));
    await withAdmin(broker.address, (admin) => admin.createTopics({ topics: ["lines"], partitions: 2, replicas: 1 }));
    await withProducer(broker.address, async (producer) => {
      await producer.send(toMessages("lines", 0, ["to be or not to be", "the rest"]));
      await producer.send(toMessages("lines", 1, ["to sleep"]));
    });
  });
  after(() => resources.disposeAsync());

  const checkJava = async (...args: string[]): Promise<CheckReport> => {
    await using run = java.start("--output", "json", "--seeds", "0", ...args);
    await run.exit(timeouts.test);
    assert.match(run.stdout, /^\{/, run.stderr);
    await java.assertNothingLeft();
    return JSON.parse(run.stdout) as CheckReport;
  };

  it("gives the records of all partitions to a TypeScript topology, and uses no consumer group", async () => {
    const report = await checkTopology(join(corpus, "pipelines.ts"), { args: ["state", broker.address], seeds: 0 });
    assertExpectation("// check: holds at-least-once", report);
    const counts = { to: 3, be: 2, or: 1, not: 1, the: 1, rest: 1, sleep: 1 };
    assert.deepEqual(report.outcome.stored["redis://127.0.0.1:1/0"], { counts });
    // If a consumer group had been used, the broker would have created its offsets topic.
    assert.deepEqual(await withAdmin(broker.address, (admin) => admin.listTopics({ includeInternals: true })), [
      "lines",
    ]);
  });

  it("finds storm-kafka's broker in ZooKeeper, keeps what main has written, and never connects to the user's Redis", async () => {
    let connections = 0;
    await using redis = createServer((socket) => {
      connections++;
      socket.destroy();
    }).listen(0, "127.0.0.1");
    await once(redis, "listening");
    const port = String((redis.address() as AddressInfo).port);
    const report = await checkJava(join(corpus, "storm-1"), "memory", zooKeeper, port);
    assertExpectation("// check: fails state-in-memory in store", report);
    const counts = { to: 3, be: 2, or: 1, not: 1, rest: 1, sleep: 1 };
    assert.deepEqual(report.outcome.stored.Redis, { counts, "stop words": { the: true } });
    assert.equal(connections, 0);
  });

  it("finds that an opaque spout needs an opaque state", async () => {
    const args = ["--expect", "exactly-once", "--topic", `lines=${join(corpus, "lines.txt")}`, join(corpus, "storm-2")];
    assertExpectation("// check: holds exactly-once", await checkJava(...args, "opaque"));
    assert.equal((await checkJava(...args, "transactional")).verdict, "fails");
  });

  it("names the topic and the address at which no Kafka runs", async () => {
    await using run = java.start(join(corpus, "storm-2"), "opaque");
    await run.assertExit(11, timeouts.job);
    assert.match(run.stderr, /SL-CHECK-TOPIC (?=.*\blines\b).*127\.0\.0\.1:1\b[\s\S]*--topic lines=FILE/);
  });
});
