/** Runs storm-lab's sources and sinks as subprocesses, as Apache Storm runs them, and kills some of them. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { FileSpout, ShellBolt, ShellSpout, SqliteInsertBolt, TopologyBuilder } from "../../../src/index.ts";
import { ListRecord, listSpout } from "../../kit/list-spout.ts";
import { basicBolt } from "../../kit/scripted-components.ts";
import { createRecords, createSpout, Topic } from "../../unit/connectors/fake-topic.ts";
import { runComponent } from "../../unit/storm/multilang/child/fake-worker.ts";
import { WorkerFixture } from "../storm/worker/worker-fixture.ts";

const items = Array.from({ length: 2000 }, (_, index) => [`item ${index}`]);
const here = [1, 2, 3].map((task) => [task, task, "s1", 6700] as const);

class Sink extends ShellBolt {
  override declareOutputFields(): unknown {
    return undefined;
  }
}

class Source extends ShellSpout {
  override declareOutputFields(declarer: Parameters<ShellSpout["declareOutputFields"]>[0]): unknown {
    return declarer.declare(["line", "file"]);
  }
}

class Records extends ShellSpout {
  override declareOutputFields(declarer: Parameters<ShellSpout["declareOutputFields"]>[0]): unknown {
    return declarer.declare(["topic", "partition", "offset", "key", "value"]);
  }
}

describe("SqliteInsertBolt as its own process", () => {
  it("has written what it acked when it is killed", async () => {
    const record = new ListRecord();
    const fixture = new WorkerFixture({ seed: 1, conf: { "topology.max.spout.pending": 200 } }, () => {
      const builder = new TopologyBuilder();
      builder.setSpout("items", listSpout(items, record));
      builder.setBolt("sink", new Sink("ours")).shuffleGrouping("items");
      return builder.createTopology();
    });
    let sink = 0;
    fixture.world.registerProgram("ours", (runtime) => {
      sink = runtime.processes.pid;
      return runComponent(runtime, () => new SqliteInsertBolt("sqlite:/data/items.db"));
    });
    await fixture.begin(here);
    await fixture.start(1, 6700);
    await fixture.until(() => record.acks.length >= 500, "some acks", 60_000);
    fixture.world.kill(sink);
    const { runtime } = fixture.world.start({ host: "node1" });
    const database = await fixture.finish(runtime.databases.open("sqlite:/data/items.db"));
    const [rows] = await fixture.finish(database.run([["SELECT value FROM tuples"]]));
    const written = new Set((rows as { value: string }[]).map(({ value }) => value));
    assert.ok(written.size < items.length, "it was killed on its way");
    for (const index of record.acks) assert.ok(written.has(`item ${index}`), `item ${index}`);
  });
});

describe("FileSpout as its own process", () => {
  it("reads the existing lines, and lines that are added later", async () => {
    const lines: string[] = [];
    const fixture = new WorkerFixture({ seed: 1, conf: {} }, () => {
      const builder = new TopologyBuilder();
      builder.setSpout("lines", new Source("ours"));
      const note = basicBolt({ execute: (tuple) => void lines.push(tuple.getString(0)) });
      builder.setBolt("note", note).shuffleGrouping("lines");
      return builder.createTopology();
    });
    fixture.world.registerProgram("ours", (runtime) => runComponent(runtime, () => new FileSpout("/a.log")));
    const { fs } = fixture.world.start({ host: "node1" }).runtime;
    await fixture.finish(fs.writeFile("/a.log", Buffer.from("1\n2\n")));
    await fixture.begin(here);
    await fixture.start(1, 6700);
    await fixture.until(() => lines.length === 2, "what is there");
    await fixture.finish(fs.writeFile("/a.log", Buffer.from("1\n2\n3\n")));
    await fixture.until(() => lines.length >= 3, "what comes");
    assert.equal(lines.at(-1), "3");
  });
});

describe("KafkaSpout as its own process", () => {
  it("resumes from its committed offsets after it is killed", async () => {
    const offsets = Array.from({ length: 500 }, (_, index) => index);
    const topic = new Topic(createRecords(offsets, "a"), createRecords(offsets, "b"));
    const values: string[] = [];
    const fixture = new WorkerFixture({ seed: 1, conf: { "topology.max.spout.pending": 20 } }, () => {
      const builder = new TopologyBuilder();
      builder.setSpout("t", new Records("ours"));
      const note = basicBolt({ execute: (tuple) => void values.push(tuple.getStringByField("value")) });
      builder.setBolt("note", note).shuffleGrouping("t");
      return builder.createTopology();
    });
    let spout = 0;
    fixture.world.registerProgram("ours", (runtime) => {
      spout = runtime.processes.pid;
      return runComponent(runtime, () => createSpout(topic, runtime));
    });
    await fixture.begin(here);
    const live = await fixture.start(1, 6700);
    await fixture.until(() => (topic.committed.get("t-0") ?? 0) > 50, "a commit");
    fixture.world.kill(spout);
    await fixture.until(() => live.outcome !== null, "the worker's end");
    const before = values.length;
    await fixture.start(1, 6700);
    await fixture.until(() => new Set(values).size === 1000, "all records");
    assert.ok(values.length < 1000 + before, "it does not start over");
  });
});
