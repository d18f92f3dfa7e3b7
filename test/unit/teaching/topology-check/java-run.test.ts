import assert from "node:assert/strict";
import { it } from "node:test";
import type { Runtime } from "../../../../src/runtime/index.ts";
import type { JavaProcess } from "../../../../src/teaching/topology-check/java/java-process.ts";
import { JavaRun } from "../../../../src/teaching/topology-check/java/java-run.ts";
import type { CheckListener } from "../../../../src/teaching/topology-check/java/messages.ts";

/** An idle worker, whose spout has one pending tuple until that expires. */
function createWorker(commands: string[]): JavaProcess {
  let listener: CheckListener;
  const notify = {
    start: () => listener.onReady([]),
    execute: (command: string) => commands.push(command),
    probe: () => {
      const pending = Number(!commands.includes("expire"));
      const isClosed = commands.includes("close");
      const flags = { isSpout: true, isInternal: false, hasThreads: false, hasTicks: false, isBlocked: false };
      const tasks = [{ id: 1, component: "orders", pending, held: 0, isClosed, ...flags }];
      listener.onStatus({ activity: commands.length, isIdle: true, tasks });
    },
  };
  const listen = (given: CheckListener) => {
    listener = given;
  };
  return { notify, listen, exited: new Promise(() => {}) } as unknown as JavaProcess;
}

it("a status from before a timeout does not cause a second timeout, which would fail the replay", async () => {
  let nowMs = 0;
  const after = (delayMs: number, callback: () => void) => {
    nowMs += delayMs;
    queueMicrotask(callback);
    return { cancel: () => {} };
  };
  const runtime = { timers: { after }, clock: { monotonicMs: () => nowMs, nowMs: () => nowMs } } as unknown as Runtime;
  const commands: string[] = [];
  const run = new JavaRun(
    {
      ...{
        runtime,
        name: "orders",
        spouts: [],
        flow: [],
        partitions: {},
        ownClasses: [],
        overlay: "",
        calls: [],
        messageTimeoutMs: 30_000,
        hasSteadySpouts: true,
        readsClock: true,
        reachesOutside: false,
      },
      takeProcess: async () => createWorker(commands),
      killWorker: async () => {},
      explainFailure: async () => new Error("no worker ends"),
    },
    {
      ...{ seed: 10, placement: {}, input: "unchanged", tuplesMax: 1 },
      ...{ pauses: [], replays: [], omissions: [], recordedInput: {} },
      faults: [{ kind: "loss", component: "bolt", taskIndex: 0, tuple: 0 }],
    },
  );
  assert.equal((await run.run(new AbortController().signal)).ending, "complete");
  assert.deepEqual(commands, ["expire", "close"]);
});
