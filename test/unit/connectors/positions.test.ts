/** Checks that a spout resuming from ZooKeeper or a savepoint emits exactly the unacked records. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as fc from "fast-check";
import { type AckedPosition, AckedRanges } from "../../../src/connectors/acked-ranges.ts";
import {
  FileSpout,
  type IRichSpout,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
} from "../../../src/index.ts";
import { replaceFile } from "../../../src/runtime/index.ts";
import {
  type Conf,
  getGenerationsPath,
  MemoryTransactionalState,
  type SavedEntry,
  type SavepointPart,
  stateKeys,
  toSystemContext,
} from "../../../src/storm/topology/index.ts";
import { bolt } from "../../kit/scripted-components.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { createRecords, createSpout, Topic } from "./fake-topic.ts";

interface RunOptions {
  readonly fails?: (value: string) => boolean;
  readonly from?: readonly SavedEntry[];
  readonly conf?: Conf;
  readonly path?: string;
  readonly topics?: readonly string[];
  /** Called while the spout is deactivated, after it has read all available input. */
  readonly meanwhile?: () => void;
}

const listNumbers = (length: number) => Array.from({ length }, (_, index) => index);

/** Sets up successive runs of a topology on one ZooKeeper. The source has the values a0, a1 and so on. */
async function setUp(source: "file" | "kafka", count: number) {
  const cluster = new VirtualCluster();
  const transactional = new MemoryTransactionalState();
  const records = createRecords(listNumbers(count), "a");
  const topic = new Topic(records);
  const text = records.map(([, value]) => `${value}\n`).join("");
  await cluster.finish(replaceFile(cluster.runtime.fs, "/a.log", Buffer.from(text)), "the file");

  async function run({
    fails = () => false,
    from,
    conf = {},
    path = "/a.log",
    topics = ["t"],
    meanwhile,
  }: RunOptions = {}) {
    const parts: SavepointPart[] = [];
    const spout: IRichSpout = source === "file" ? new FileSpout(path) : createSpout(topic, cluster.runtime, { topics });
    const open = spout.open.bind(spout);
    spout.open = (own: Conf, context: TopologyContext, collector: SpoutOutputCollector) => {
      Object.assign(Object.assign(toSystemContext(context), { transactional }).savepoints, {
        add: (part: SavepointPart) => parts.push(part),
        findRestored: () => (from === undefined ? null : { entries: [from] }),
      });
      return open(own, context, collector);
    };
    const acked: string[] = [];
    const note = bolt({
      execute: (tuple, out) => {
        const value = tuple.getStringByField(source === "file" ? "line" : "value");
        if (fails(value)) return out.fail(tuple);
        acked.push(value);
        out.ack(tuple);
      },
    });
    const builder = new TopologyBuilder();
    builder.setSpout("source", () => spout);
    builder.setBolt("note", note).globalGrouping("source");
    const running = await cluster.submit(builder.createTopology(), conf);
    await cluster.world.run({ forMs: 3000 + 20 * count });
    if (meanwhile !== undefined) {
      running.deactivate();
      await cluster.world.run({ forMs: 1500 });
      meanwhile();
      running.activate();
    }
    await cluster.world.run({ forMs: 5000 });
    const outcome = await cluster.finish(save(parts[0]), "the savepoint");
    await cluster.finish(running.kill(), "the end");
    return { acked, ...outcome, errors: cluster.errors.splice(0).map(({ message }) => message) };
  }
  return { topic, run, transactional, cluster };
}

async function save(part: SavepointPart | undefined) {
  assert.notEqual(part?.isAtRest?.(), false);
  const content = await part?.save?.();
  const saved: SavedEntry[] = [];
  if (content && "entries" in content) for await (const entries of content.entries) saved.push(...entries);
  return { saved, refusal: content?.kind === "refused" ? content.why.en : "" };
}

it("a run that resumes from stored acked ranges emits exactly the records that no earlier run acked", async () => {
  const all = listNumbers(12);
  const runs = fc.array(fc.record({ readTo: fc.nat(all.length), acks: fc.shuffledSubarray(all) }));
  await fc.assert(
    fc.property(runs, (drawn) => {
      const done = new Set<number>();
      let stored: AckedPosition = { position: 0 };
      for (const { readTo, acks } of drawn) {
        const ranges: AckedRanges = new AckedRanges(stored);
        const emitted: number[] = [];
        for (const at of all.slice(ranges.position, readTo))
          if (ranges.wasAcked(at, at + 1)) ranges.add(at, at + 1);
          else emitted.push(at);
        assert.deepEqual(
          emitted,
          all.filter((at) => at < readTo && !done.has(at)),
        );
        for (const at of acks.filter((each) => emitted.includes(each))) {
          ranges.add(at, at + 1);
          done.add(at);
        }
        stored = ranges.toStored();
      }
    }),
    { seed: 1, numRuns: 500 },
  );
});

for (const source of ["file", "kafka"] as const)
  describe(`the position of a ${source} spout`, () => {
    it("replays only the records that are still unacked, after a submit and after a restore", async () => {
      const { run } = await setUp(source, 101);
      const { acked, saved } = await run({ fails: (value) => ["a0", "a10"].includes(value) });
      assert.equal(acked.length, 99);
      assert.deepEqual((await run({ fails: (value) => value === "a10" })).acked, ["a0"]);
      assert.deepEqual((await run()).acked, ["a10"]);
      assert.deepEqual((await run({ from: saved })).acked, ["a0", "a10"]);
    });

    it("cannot go into a savepoint if too many records are unacked, but still replays them all", async () => {
      const { run } = await setUp(source, 2004);
      const fails = (value: string) => /[13579]$/.test(value);
      assert.match((await run({ fails })).refusal, /the first is (t-0@1|\/a\.log:3)$/);
      assert.equal((await run()).acked.filter(fails).length, 1002);
    });

    it("is reset once by a new state generation, and is also reset by an empty savepoint", async () => {
      const { run } = await setUp(source, 2);
      const conf = { [stateKeys.generation]: 7, [stateKeys.resetsOffsets]: true };
      const counts: number[] = [];
      for (const options of [{}, {}, { conf }, { conf }, { from: [] }]) counts.push((await run(options)).acked.length);
      assert.deepEqual(counts, [2, 0, 2, 0, 2]);
    });
  });

it("a FileSpout that is submitted from a copy of its folder reads only the added lines", async () => {
  const { run, cluster } = await setUp("file", 2);
  await run();
  const { fs } = cluster.runtime;
  await cluster.finish(fs.makeDirectory("/copy"), "the folder");
  await cluster.finish(fs.writeFile("/copy/a.log", Buffer.from("a0\na1\na2\n")), "the copy");
  assert.deepEqual((await run({ path: "/copy/a.log" })).acked, ["a2"]);
});

it("savepoints carry the position of a file that the pattern excludes for a while", async () => {
  const { run, cluster } = await setUp("file", 2);
  const { fs } = cluster.runtime;
  let { saved } = await run();
  await cluster.finish(fs.writeFile("/a.log", Buffer.from("a0\na1\na2\n")), "another line");
  await cluster.finish(fs.writeFile("/b.log", Buffer.from("b0\n")), "another file");
  const results: string[][] = [];
  for (const path of ["/b.log", "/b.log", "/*.log"]) {
    const outcome = await run({ path, from: saved });
    results.push([...outcome.acked, ...outcome.errors]);
    saved = outcome.saved;
  }
  assert.deepEqual(results, [["b0"], [], ["a2"]]);
});

describe("a KafkaSpout", () => {
  it("stops reading a topic that is removed from its list, and savepoints carry the position until it is back", async () => {
    const { topic, run } = await setUp("kafka", 2);
    topic.names.push("u");
    let { saved } = await run();
    topic.partitions[0]?.push(...createRecords([2], "a"));
    const results: string[][] = [];
    for (const [index, topics] of [["u"], ["u"], ["t", "u"]].entries()) {
      const outcome = await run({ topics, from: saved, conf: { [stateKeys.generation]: index + 1 } });
      results.push(outcome.acked);
      saved = outcome.saved;
    }
    assert.deepEqual(results, [["a0", "a1", "a2"], [], ["a2"]]);
  });

  it("keeps its consumer group's offset in a new state generation, unless the user asked for a reset", async () => {
    const { topic, run } = await setUp("kafka", 3);
    topic.committed.set("t-0", 2);
    assert.deepEqual((await run({ conf: { [stateKeys.generation]: 7 } })).acked, ["a2"]);
  });

  it("resumes from ZooKeeper's position after Kafka has let the group's offsets expire", async () => {
    const { topic, run } = await setUp("kafka", 3);
    await run({ fails: (value) => value === "a1" });
    topic.committed.clear();
    assert.deepEqual((await run()).acked, ["a1"]);
    assert.deepEqual([...topic.committed], [["t-0", 3]]);
  });

  it("commits nothing once a newer generation has taken over its group", async () => {
    const { topic, run, transactional } = await setUp("kafka", 3);
    const meanwhile = () => {
      void transactional.set(getGenerationsPath("test"), JSON.stringify({ generation: 7, components: [] }));
      topic.committed.set("t-0", 0);
      topic.partitions[0]?.push(...createRecords([3], "a"));
    };
    assert.equal((await run({ meanwhile })).acked.length, 4);
    assert.deepEqual([...topic.committed], [["t-0", 0]]);
  });

  it("adopts an offset that another client has committed", async () => {
    const { topic, run } = await setUp("kafka", 3);
    await run({ fails: (value) => value === "a1" });
    topic.committed.set("t-0", 0);
    assert.deepEqual((await run()).acked, ["a0", "a1", "a2"]);
  });

  it("ignores another client's offset if its records belong to a state", async () => {
    const { topic, run } = await setUp("kafka", 2);
    const conf = { [stateKeys.kind]: "keyed", "topology.state.provider": "sqlite" };
    await run({ conf });
    topic.partitions[0]?.push(...createRecords([2], "a"));
    topic.committed.set("t-0", 3);
    assert.deepEqual((await run({ conf })).acked, ["a2"]);
  });

  for (const provider of ["memory", "sqlite"])
    it(`fills a new state in ${provider} from the start of a used group, which a local run does not move`, async () => {
      const { topic, run } = await setUp("kafka", 3);
      topic.committed.set("t-0", 1);
      const conf = { [stateKeys.kind]: "keyed", "topology.state.provider": provider };
      assert.deepEqual((await run({ conf })).acked, ["a0", "a1", "a2"]);
      assert.deepEqual([...topic.committed], [["t-0", 1]]);
    });

  it("still replays later unacked records after Kafka has deleted the first unacked record", async () => {
    const { topic, run } = await setUp("kafka", 9);
    await run({ fails: (value) => ["a1", "a6"].includes(value) });
    topic.firstOffset = 4;
    assert.deepEqual((await run()).acked, ["a6"]);
  });

  for (const count of [1, 3])
    for (const when of ["while it runs", "before a submit", "before a restore"])
      it(`reads a topic with ${count} records from its start, if it was recreated ${when}`, async () => {
        const { topic, run } = await setUp("kafka", 2);
        const records = createRecords(listNumbers(count), "b");
        const recreate = () => {
          topic.topicId = "second";
          topic.partitions[0] = records;
        };
        const { saved } = await run();
        if (when !== "while it runs") recreate();
        const { acked, errors } = await run({
          meanwhile: recreate,
          ...(when === "before a restore" && { from: saved }),
        });
        assert.deepEqual(
          acked,
          records.map(([, value]) => value),
        );
        assert.equal(errors.length, 1);
        assert.match(errors.join(), /t-0 was recreated/);
        const later = await run();
        assert.deepEqual([later.acked, later.errors], [[], []]);
      });
});
