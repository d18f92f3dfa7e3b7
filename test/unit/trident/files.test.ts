/** Reads lines of files in batches. Each line must be emitted once, whatever happens to the files meanwhile. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import { FailedException, type Values } from "../../../src/storm/topology/index.ts";
import { Count, FileBatchSpout, TridentTopology, type TridentTuple } from "../../../src/trident/index.ts";
import { ListRecord, listSpout } from "../../kit/list-spout.ts";
import { savedForms } from "../../kit/saved-text.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { quick } from "./harness.ts";

const createLines = (from: number, to: number) =>
  Array.from({ length: to - from }, (_, index) => `line ${from + index} ${"x".repeat(90)}\n`).join("");

describe("a FileBatchSpout", () => {
  it("reports that no file matches its pattern", async () => {
    const cluster = new VirtualCluster();
    const topology = new TridentTopology();
    topology.newStream<"line" | "file">("logs", new FileBatchSpout("/logs/*.log")).peek(() => {});
    await cluster.complete(topology.build(), quick);
    assert.deepEqual(
      cluster.errors.map(({ code }) => code),
      ["SL-FILES-NONE"],
    );
  });

  it("reads every line once across several batches and tasks, and then finishes", async () => {
    const cluster = new VirtualCluster();
    const { fs } = cluster.runtime;
    await cluster.finish(fs.makeDirectory("/logs"), "a folder");
    // The file has more than one batch, and its last line has no newline.
    await cluster.finish(fs.writeFile("/logs/a.log", Buffer.from(createLines(0, 30_000))), "a file");
    await cluster.finish(fs.writeFile("/logs/b.log", Buffer.from("one\r\ntwo")), "a file");
    const topology = new TridentTopology();
    const seen: Values[] = [];
    topology
      .newStream<"line" | "file">("logs", new FileBatchSpout("/logs/*.log"))
      .parallelismHint(3)
      .peek(({ values }) => seen.push(values));
    await cluster.complete(topology.build(), quick);
    const lines = seen.map(([line]) => String(line).split(" x", 1)[0]);
    assert.equal(lines.length, 30_002);
    assert.equal(new Set(lines).size, 30_002);
    assert.ok(lines.includes("one") && lines.includes("two") && lines.includes("line 29999"));
  });

  it("yields during a slow batch, so that the worker can send heartbeats", async () => {
    const cluster = new VirtualCluster();
    const { fs, clock, timers } = cluster.runtime;
    await cluster.finish(fs.writeFile("/a.log", Buffer.from(createLines(0, 400))), "a file");
    // Each line blocks the thread for 20 ms.
    const seen: string[] = [];
    const readClock = clock.monotonicMs.bind(clock);
    clock.monotonicMs = () => readClock() + 20 * seen.length;
    let seenAtYield = Number.POSITIVE_INFINITY;
    const topology = new TridentTopology();
    topology.newStream<"line" | "file">("logs", new FileBatchSpout("/a.log")).peek((tuple) => {
      if (seen.push(tuple.getString(0)) > 1) return;
      timers.soon(() => {
        seenAtYield = seen.length;
      });
    });
    await cluster.complete(topology.build(), quick);
    assert.ok(seenAtYield < 100, `it yielded after ${seenAtYield} lines`);
    assert.deepEqual(seen, createLines(0, 400).trimEnd().split("\n"));
  });

  it("takes over the stream name of a partitioned spout, such as Kafka's", async () => {
    const cluster = new VirtualCluster();
    await cluster.finish(cluster.runtime.fs.writeFile("/a.log", Buffer.from("one\n")), "a file");
    const topology = new TridentTopology();
    const spout = new FileBatchSpout("/a.log");
    const getCoordinator = spout.getCoordinator.bind(spout);
    spout.getCoordinator = (...args) => {
      const coordinator = getCoordinator(...args);
      const isReady = must(coordinator.isReady, "isReady").bind(coordinator);
      coordinator.isReady = (txid, previous, limit) => isReady(txid, previous ?? (["words-0", null] as never), limit);
      return coordinator;
    };
    const seen: string[] = [];
    topology.newStream<"line" | "file">("logs", spout).peek((tuple) => seen.push(tuple.getString(0)));
    await cluster.complete(topology.build(), quick);
    assert.deepEqual(seen, ["one"]);
  });

  it("decodes each file in its own encoding", async () => {
    const cluster = new VirtualCluster();
    const { fs } = cluster.runtime;
    await cluster.finish(fs.makeDirectory("/logs"), "a folder");
    const forms = new Map([...savedForms("北京\n上海\n"), ["CR", Buffer.from("北京\r上海\r")]]);
    for (const [form, bytes] of forms) await cluster.finish(fs.writeFile(`/logs/${form}`, bytes), "a file");
    const topology = new TridentTopology();
    const seen: string[] = [];
    topology
      .newStream<"line" | "file">("logs", new FileBatchSpout("/logs"))
      .peek((tuple) => seen.push(tuple.getString(0)));
    await cluster.complete(topology.build(), quick);
    assert.equal(seen.join(""), "北京上海".repeat(forms.size));
  });

  it("replays a batch from a renamed file, and reports and waits for a missing one", async () => {
    const cluster = new VirtualCluster();
    const { fs } = cluster.runtime;
    await cluster.finish(fs.makeDirectory("/logs"), "a folder");
    await cluster.finish(fs.writeFile("/logs/a.log", Buffer.from("one\ntwo\n")), "a file");
    const tries: string[][] = [];
    const names = ["/logs/a.log", "/logs/a.log.1", "/a.log", "/logs/a.log"];
    const fail = async (tuple: TridentTuple): Promise<void> => {
      const line = tuple.getString(0);
      if (line === "one") tries.push([]);
      tries.at(-1)?.push(line);
      if (line === "two" || tries.length === 3) return;
      await fs.rename(names[tries.length - 1] as string, names[tries.length] as string);
      throw new FailedException("once more");
    };
    const topology = new TridentTopology();
    topology.newStream<"line" | "file">("logs", new FileBatchSpout("/logs/a.log")).each(["line"], fail, []);
    const running = await cluster.submit(topology.build(), quick);
    await cluster.runUntil(() => cluster.errors.length > 0, "it is missed");
    assert.match(cluster.errors[0]?.message ?? "", /a\.log no longer exists/);
    await cluster.finish(fs.rename("/a.log", "/logs/a.log"), "it is back");
    await cluster.finish(running.waitForCompletion(), "the end");
    await cluster.finish(running.kill(), "its end");
    assert.deepEqual(tries, [
      ["one", "two"],
      ["one", "two"],
      ["one", "two"],
    ]);
  });
});

describe("an ordinary spout in a Trident topology", () => {
  it("supplies batches, and gets acks when they succeed", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const topology = new TridentTopology();
    const counts: unknown[] = [];
    topology
      .newStream<string>("list", listSpout([["a"], ["b"], ["c"]], record))
      .aggregate(["value"], new Count(), ["count"])
      .peek((tuple) => counts.push(tuple.getNumber(0)));
    await cluster.submit(topology.build(), quick);
    await cluster.runUntil(() => record.acks.length === 3, "acks");
    assert.equal(counts[0], 3);
    assert.deepEqual(record.fails, []);
  });
});
