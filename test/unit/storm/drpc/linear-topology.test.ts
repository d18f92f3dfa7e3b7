import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  BaseBatchBolt,
  BaseRichBolt,
  type BasicOutputCollector,
  type BatchOutputCollector,
  type Conf,
  KeyedFairBolt,
  LinearDRPCTopologyBuilder,
  LocalDRPC,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type Tuple,
} from "../../../../src/index.ts";
import { VirtualCluster, withCode } from "../../../kit/virtual-cluster.ts";
import { buildExclamation, buildUniqueWords, ExclaimBolt } from "./functions.ts";

function createFixture(seed = 1) {
  const cluster = new VirtualCluster({ seed });
  const drpc = new LocalDRPC({ runtime: cluster.runtime });
  const submit = (builder: LinearDRPCTopologyBuilder, conf: Conf = {}) =>
    cluster.submit(builder.createLocalTopology(drpc), conf, "functions");
  const call = (name: string, args?: string) => cluster.finish(drpc.execute(name, args), `${name} answers`, 600_000);
  return { cluster, drpc, submit, call };
}

describe("a linear DRPC topology (Storm, Distributed RPC)", () => {
  it("answers each of many calls with its own result", async () => {
    const { cluster, drpc, submit } = createFixture();
    await submit(buildExclamation(), { "topology.workers": 2 });
    const words = ["hello", "", "你好 🌩", "x".repeat(100_000), ...Array.from({ length: 500 }, (_, each) => `w${each}`)];
    const answers = await cluster.finish(Promise.all(words.map((word) => drpc.execute("exclamation", word))), "all");
    assert.deepEqual(
      answers,
      words.map((word) => `${word}!`),
    );
  });

  it("converts every result to a string, as Storm does", async () => {
    class Value extends ExclaimBolt {
      override execute(tuple: Tuple, collector: BasicOutputCollector): void {
        collector.emit([tuple.getValue(0), JSON.parse(tuple.getString(1))]);
      }
    }
    const { submit, call } = createFixture();
    const builder = new LinearDRPCTopologyBuilder("value");
    builder.addBolt(new Value());
    await submit(builder);
    // Each result is Apache Storm 2.8.3's.
    const answers = {
      '{"hits":3}': "{hits=3}",
      '[1,"a b",null]': "[1, a b, null]",
      '{"a":[{"b":true}]}': "{a=[{b=true}]}",
      null: "null",
      "0.5": "0.5",
    };
    for (const [value, text] of Object.entries(answers)) assert.equal(await call("value", value), text);
  });

  it("ignores a value that `execute` or `finishBatch` returns by accident", async () => {
    class Returning extends ExclaimBolt {
      override execute(tuple: Tuple, collector: BasicOutputCollector) {
        return collector.emit([tuple.getValue(0), "a"]) as never;
      }
    }
    class Finishing extends BaseBatchBolt {
      private finish!: () => unknown;
      override declareOutputFields(declarer: OutputFieldsDeclarer) {
        return declarer.declare(["id", "result"]);
      }
      override prepare(_conf: Conf, _context: TopologyContext, collector: BatchOutputCollector, id: unknown): void {
        this.finish = () => collector.emit([id, "b"]);
      }
      override execute() {
        return 1 as never;
      }
      override finishBatch() {
        return this.finish() as never;
      }
    }
    const { submit, call } = createFixture();
    const builder = new LinearDRPCTopologyBuilder("value");
    builder.addBolt(new Returning());
    builder.addBolt(new Finishing());
    await submit(builder);
    assert.equal(await call("value"), "b");
  });

  it("waits for the asynchronous prepare of a batch bolt", async () => {
    class Loading extends BaseBatchBolt {
      private finish!: () => unknown;
      private seen = "not prepared";
      override declareOutputFields(declarer: OutputFieldsDeclarer) {
        return declarer.declare(["id", "result"]);
      }
      override async prepare(_conf: Conf, _context: TopologyContext, collector: BatchOutputCollector, id: unknown) {
        this.seen = await Promise.resolve("prepared");
        this.finish = () => collector.emit([id, this.seen]);
      }
      override execute(tuple: Tuple): void {
        this.seen += ` ${tuple.getString(1)}`;
      }
      override finishBatch(): void {
        this.finish();
      }
    }
    const { submit, call } = createFixture();
    const builder = new LinearDRPCTopologyBuilder("value");
    builder.addBolt(new Loading());
    await submit(builder);
    assert.equal(await call("value", "a"), "prepared a");
  });

  it("rejects only the call that failed", async () => {
    const { cluster, drpc, submit, call } = createFixture();
    await submit(buildExclamation());
    const failed = drpc.execute("exclamation", "fail");
    const fine = drpc.execute("exclamation", "fine");
    await assert.rejects(cluster.finish(failed, "it fails"), { message: "Request failed" });
    assert.equal(await cluster.finish(fine, "it answers"), "fine!");
    assert.equal(await call("exclamation"), "!");
  });

  it("gathers all tuples of a request before a batch bolt finishes it, even when there are none", async () => {
    const { cluster, drpc, submit, call } = createFixture();
    await submit(buildUniqueWords(), { "topology.workers": 3 });
    assert.equal(await call("unique-words", "a b a c d e f a"), "6");
    assert.equal(await call("unique-words", ""), "0");
    await assert.rejects(call("unique-words", "a fail b"), { message: "Request failed" });
    const createText = (size: number) => Array.from({ length: size * 2 }, (_, each) => `w${each % size}`).join(" ");
    const sizes = Array.from({ length: 100 }, (_, each) => each * 7);
    const answers = sizes.map((size) => drpc.execute("unique-words", createText(size)));
    assert.deepEqual(await cluster.finish(Promise.all(answers), "all"), sizes.map(String));
  });

  it("times out a call to an unserved function, and rejects calls at and after the shutdown", async () => {
    const cluster = new VirtualCluster();
    const drpc = new LocalDRPC({ runtime: cluster.runtime, requestTimeoutMs: 5000 });
    await cluster.submit(buildExclamation().createLocalTopology(drpc));
    await assert.rejects(cluster.finish(drpc.execute("other"), "it is over"), { message: "Timed Out" });
    const waiting = drpc.execute("other");
    drpc.shutdown();
    await assert.rejects(cluster.finish(waiting, "it is over"), { message: "Server Shutting Down" });
    await assert.rejects(cluster.finish(drpc.execute("exclamation"), "it is over"), {
      message: "Server Shutting Down",
    });
  });

  it("fails a call whose tuple is not acked within the message timeout", async () => {
    const { submit, call } = createFixture();
    const builder = new LinearDRPCTopologyBuilder("silent");
    builder.addBolt(new SilentBolt());
    await submit(builder, { "topology.message.timeout.secs": 5 });
    await assert.rejects(call("silent", "x"), { message: "Request failed" });
  });

  it("takes calls only while it is active", async () => {
    const { cluster, drpc, submit } = createFixture();
    const topology = await submit(buildExclamation());
    topology.deactivate();
    let answer: string | null = null;
    const call = drpc.execute("exclamation", "late").then((text) => {
      answer = text;
    });
    await cluster.finish(new Promise<void>((resolve) => cluster.runtime.timers.after(10_000, resolve)), "ten seconds");
    assert.equal(answer, null);
    topology.activate();
    await cluster.finish(call, "it answers");
    assert.equal(answer, "late!");
  });

  it("is refused with no bolts, with an invalid bolt, or with wrong result fields", () => {
    const empty = new LinearDRPCTopologyBuilder("f");
    assert.throws(() => empty.createRemoteTopology(), withCode("SL-DRPC-TOPOLOGY-EMPTY"));
    assert.throws(() => empty.addBolt(ExclaimBolt as never), withCode("SL-DRPC-TOPOLOGY-BOLT"));
    assert.throws(() => empty.addBolt({} as never), withCode("SL-DRPC-TOPOLOGY-BOLT"));
    empty.addBolt(new SilentBolt(["id", "result", "more"]));
    assert.throws(() => empty.createRemoteTopology(), withCode("SL-DRPC-TOPOLOGY-RESULT"));
  });

  it("fails with SL-DRPC-TOPOLOGY-SERVERS when no DRPC server is configured", async () => {
    const { cluster } = createFixture();
    const running = await cluster.submit(buildExclamation().createRemoteTopology());
    await assert.rejects(cluster.finish(running.waitForCompletion(), "it ends"), (error: unknown) => {
      const { cause } = error as { readonly cause?: unknown };
      return withCode("SL-DRPC-TOPOLOGY-SERVERS")(error) || withCode("SL-DRPC-TOPOLOGY-SERVERS")(cause);
    });
  });
});

describe("a KeyedFairBolt", () => {
  it("executes one tuple of each request in turn", async () => {
    const { cluster, drpc, submit } = createFixture();
    const order: string[] = [];
    const builder = new LinearDRPCTopologyBuilder("fair");
    builder.addBolt(new ManyBolt());
    builder.addBolt(() => new KeyedFairBolt(new NotingBolt(order)));
    await submit(builder);
    const calls = [drpc.execute("fair", "a"), drpc.execute("fair", "b"), drpc.execute("fair", "c")];
    assert.deepEqual(await cluster.finish(Promise.all(calls), "all answer"), ["a done", "b done", "c done"]);
    const findLast = (name: string) => order.lastIndexOf(name);
    const spread =
      Math.max(findLast("a"), findLast("b"), findLast("c")) - Math.min(findLast("a"), findLast("b"), findLast("c"));
    assert.equal(order.length, 3 * manyTuples);
    assert.ok(spread < manyTuples / 2, `the requests end within ${spread} of ${order.length} tuples`);
  });
});

const manyTuples = 60;

class ManyBolt extends ExclaimBolt {
  override execute(tuple: Tuple, collector: Parameters<ExclaimBolt["execute"]>[1]): void {
    for (let each = 0; each < manyTuples; each++) collector.emit([tuple.getValue(0), tuple.getString(1)]);
  }
}

/** Answers with the last tuple of a request. */
class NotingBolt extends ExclaimBolt {
  private readonly order: string[];
  private readonly counts = new Map<unknown, number>();

  constructor(order: string[]) {
    super();
    this.order = order;
  }

  override execute(tuple: Tuple, collector: Parameters<ExclaimBolt["execute"]>[1]): void {
    const id = tuple.getValue(0);
    const name = tuple.getString(1);
    this.order.push(name);
    const count = (this.counts.get(id) ?? 0) + 1;
    this.counts.set(id, count);
    if (count === manyTuples) collector.emit([id, `${name} done`]);
  }
}

class SilentBolt extends BaseRichBolt {
  private readonly fields: readonly string[];

  constructor(fields: readonly string[] = ["id", "result"]) {
    super();
    this.fields = fields;
  }

  override prepare(_conf: Conf, _context: TopologyContext, _collector: OutputCollector): void {}
  override execute(_tuple: Tuple): void {}
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(this.fields);
  }
}
