/** Tests debug sampling on two workers: the lines of the event logger, and the trees of traced tuples. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Runtime } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { parseTupleStep, type TupleStep } from "../../../../src/storm/cluster-state/index.ts";
import { planTopology } from "../../../../src/storm/executor/index.ts";
import { type StormTopology, TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import { InprocessHub } from "../../../../src/storm/transport/index.ts";
import { Worker } from "../../../../src/storm/worker/index.ts";
import { assertEvery } from "../../../kit/index.ts";
import { bolt, spout } from "../../../kit/scripted-components.ts";

const startMs = Date.UTC(2026, 0, 31, 12);
const spoutPauseMs = 100;

/** Emits a sentence of two words every 100 ms. The counter fails a word of every fourth sentence. */
function buildTopology({ clock }: Runtime, settled: string[]): StormTopology {
  const builder = new TopologyBuilder();
  let next = 0;
  let dueMs = 0;
  const source = spout({
    declares: ["sentence"],
    nextTuple: (out) => {
      if (clock.monotonicMs() < dueMs) return;
      dueMs = clock.monotonicMs() + spoutPauseMs;
      out.emit([next % 4 === 3 ? "bad\nend" : "the cow"], `m${next++}`);
    },
    ack: (id) => settled.push(`ack ${id}`),
    fail: (id) => settled.push(`fail ${id}`),
  });
  const split = bolt({
    declares: ["word"],
    execute: (tuple, out) => {
      for (const word of tuple.getString(0).split(/\s/)) out.emit(tuple, [word]);
      out.ack(tuple);
    },
  });
  const count = bolt({
    execute: (tuple, out) => (tuple.getString(0) === "bad" ? out.fail(tuple) : out.ack(tuple)),
  });
  builder.setSpout("sentences", source);
  builder.setBolt("split", split).shuffleGrouping("sentences");
  builder.setBolt("count", count).fieldsGrouping("split", ["word"]);
  return builder.createTopology();
}

/**
 * Runs the spout and the counter in worker 0, and the splitter, the acker and the event logger in worker 1.
 * Resolves after 20 sentences.
 */
async function run(conf: Record<string, unknown>, getPercent: (componentId: string) => number) {
  const world = new SimulatedWorld({ seed: 5, logLevel: "error", startMs });
  const { runtime } = world.start({ host: "a", name: "workers" });
  const settled: string[] = [];
  const topology = buildTopology(runtime, settled);
  const plan = planTopology(topology.description, conf);
  const getTasks = (...ids: string[]) => ids.flatMap((id) => plan.components.get(id)?.tasks ?? []);
  const assignment = new Map([
    [0, getTasks("sentences", "count")],
    [1, getTasks("__acker", "__eventlogger", "split")],
  ]);
  const hub = new InprocessHub(runtime);
  const events: string[] = [];
  const steps: { worker: number; step: TupleStep }[] = [];
  const workers = [0, 1].map(
    (worker) =>
      new Worker({
        runtime,
        topologyId: "t-1",
        topologyName: "t",
        topology,
        plan,
        assignment,
        worker,
        port: 0,
        codeDirectory: "/",
        transport: hub.createTransport({ worker }),
        listener: {
          onFailure: ({ thrown }) => assert.fail(String(thrown)),
          onReportedError: ({ thrown }) => assert.fail(String(thrown)),
          onProblem: (error) => assert.fail(error),
        },
        debugSink: { event: (line) => events.push(line), step: (step) => steps.push({ worker, step }) },
      }),
  );
  const addresses = await world.finish(Promise.all(workers.map((worker) => worker.listen())), { what: "both listen" });
  for (const worker of workers) worker.connect(new Map(addresses.entries()));
  for (const worker of workers) await world.finish(worker.open(), { what: "it is open" });
  for (const worker of workers) worker.runner.setDebug(getPercent);
  for (const worker of workers) worker.runner.start(true);
  const settle = (more: number) => {
    const target = settled.length + more;
    return world.until(() => settled.length >= target, { what: `${target} sentences are acked or failed` });
  };
  await settle(20);
  return { events, steps, settled, workers, settle, getTasks: getTasks };
}

const logged = { "topology.acker.executors": 1, "topology.eventlogger.executors": 1 };

describe("the event logger (Storm, EventLoggerBolt)", () => {
  it("writes time, component, task, message id and values of every emit at 100 percent", async () => {
    const { events, getTasks } = await run(logged, () => 100);
    const [task] = getTasks("sentences");
    const [splitter] = getTasks("split");
    assert.deepEqual(events.slice(0, 3), [
      `Sat Jan 31 12:00:00 UTC 2026,sentences,${task},m0,[the cow]`,
      `Sat Jan 31 12:00:00 UTC 2026,split,${splitter},,[the]`,
      `Sat Jan 31 12:00:00 UTC 2026,split,${splitter},,[cow]`,
    ]);
    assert.ok(events.includes(`Sat Jan 31 12:00:00 UTC 2026,sentences,${task},m3,[bad\\nend]`), events.join("\n"));
  });

  it("samples about the requested percentage, and only of the requested components", async () => {
    const { events } = await run(logged, (id) => (id === "split" ? 40 : 0));
    assertEvery(events, (line) => line.includes(",split,"));
    assert.ok(events.length > 8 && events.length < 26, `${events.length} of 40`);
  });

  it("writes nothing when debugging is off again, or when the topology has no event logger", async () => {
    const { events, steps, workers, settle } = await run(logged, () => 100);
    for (const worker of workers) worker.runner.setDebug(() => 0);
    await settle(1);
    const before = [events.length, steps.length];
    await settle(10);
    assert.deepEqual([events.length, steps.length], before);
    const without = await run({ "topology.acker.executors": 1 }, () => 100);
    assert.deepEqual(without.events, []);
    assert.equal(without.getTasks("__eventlogger").length, 0);
  });
});

describe("a traced tuple", () => {
  it("has its whole tree recorded across both workers, from emit to completion", async () => {
    const { steps } = await run({ "topology.acker.executors": 1 }, (id) => (id === "sentences" ? 100 : 0));
    const root = steps[0]?.step.root as string;
    const tree = steps.filter(({ step }) => step.root === root);
    const shown = tree.map(({ worker, step }) => {
      if (step.step === "emitted") return `${worker} ${step.component} → ${step.toComponent} ${step.values}`;
      return "messageId" in step ? `${worker} ${step.step} ${step.messageId}` : `${worker} ${step.step}`;
    });
    assert.deepEqual(shown, [
      "0 tree-started m0",
      "0 sentences → split [the cow]",
      "1 executed",
      "1 split → count [the]",
      "1 split → count [cow]",
      "1 acked",
      "0 executed",
      "0 acked",
      "0 executed",
      "0 acked",
      "0 completed m0",
    ]);
    const emitted = tree.flatMap(({ step }) => (step.step === "emitted" ? [step] : []));
    assert.deepEqual(
      emitted.map(({ anchors }) => anchors),
      [[], [emitted[0]?.id], [emitted[0]?.id]],
    );
    const times = tree.map(({ step }) => step.timeMs);
    assert.deepEqual(times, [...times].sort());
    for (const { step } of steps) assert.deepEqual(parseTupleStep(JSON.stringify(step)), step);
  });

  it("is recorded as failed if it fails, and its tree as abandoned", async () => {
    const { steps } = await run({ "topology.acker.executors": 1 }, () => 100);
    const failed = steps.find(({ step }) => step.step === "failed")?.step.root;
    assert.ok(failed !== undefined, "a sentence with a bad word was followed");
    assert.ok(steps.some(({ step }) => step.step === "tree-failed" && step.root === failed));
  });

  it("is sampled: at ten tuples a second, at most one in five is recorded", async () => {
    const { steps, settled } = await run({ "topology.acker.executors": 1 }, () => 100);
    const roots = new Set(steps.map(({ step }) => step.root));
    assert.ok(settled.length >= 20 && roots.size <= 1 + settled.length / 5, `${roots.size} of ${settled.length}`);
    assert.ok(roots.size >= 3);
  });
});

describe("the tracer's lines", () => {
  it("are parsed only if they are complete and of a known kind", () => {
    const step = { step: "acked", root: "00", id: "01", timeMs: 1.5 };
    assert.deepEqual(parseTupleStep(JSON.stringify(step)), step);
    for (const line of [
      "",
      "{",
      "null",
      "[]",
      '{"step":"acked"}',
      '{"step":"toString","root":"0"}',
      '{"step":"acked","root":"00","id":7,"timeMs":1}',
      '{"step":"acked","root":"00","id":"01","timeMs":"1"}',
    ])
      assert.equal(parseTupleStep(line), null, line);
  });
});
