/** Runs single scenarios on Java's workers, and compares their records with what runner.ts promises. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { buildJavaSources } from "../../../src/java/build/index.ts";
import { createRealRuntime, getSelfCommand } from "../../../src/runtime/index.ts";
import { openJavaRunner } from "../../../src/teaching/topology-check/java/index.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";

type Runner = Awaited<ReturnType<typeof openJavaRunner>>;
type Scenario = Parameters<Runner["run"]>[0];
type RunRecord = Awaited<ReturnType<Runner["run"]>>;
type TaskEvent = RunRecord["events"][number];

const { signal } = new AbortController();
const numbers = { component: "numbers", taskIndex: 0 };

/** Opens a runner for the tests of the current suite. Returns it, and a function that runs a scenario to its end. */
function useRunner(mainClass: string) {
  const resources: AsyncDisposable[] = [];
  let runner: Runner;
  before(async () => {
    const home = await createTemporaryDirectory();
    resources.push(home);
    await warmHome(home.join("home"));
    const runtime = createRealRuntime({ name: "check", self: { command: getSelfCommand() } });
    const context = { runtime, labHome: home.join("home"), onEvent: () => {} };
    const path = join(import.meta.dirname, "scenarios.java");
    const { jar } = await buildJavaSources(context, { command: "check", path, argv: [mainClass] });
    runner = await openJavaRunner(context, { jar, argv: [mainClass], signal });
    resources.unshift(runner);
  });
  after(async () => {
    for (const resource of resources) await resource[Symbol.asyncDispose]();
  });
  const run = async (changes: Partial<Scenario>) => {
    const lists = { pauses: [], faults: [], replays: [], omissions: [] };
    const scenario = { seed: 1, placement: {}, input: "unchanged", tuplesMax: 100, recordedInput: {} } as const;
    const record = await runner.run({ ...scenario, ...lists, ...changes }, signal);
    assert.equal(record.ending, "complete");
    return record;
  };
  return { run, getTopology: () => runner.topology };
}

function listEvents<Kind extends TaskEvent["kind"]>(record: RunRecord, component: string, ...kinds: Kind[]) {
  const id = record.tasks.find((task) => task.component === component)?.id;
  const isMatch = (event: TaskEvent): event is TaskEvent & { kind: Kind } => kinds.includes(event.kind as Kind);
  return record.events.filter(isMatch).filter(({ task }) => task === id);
}

function listPrints(record: RunRecord, component: string): string[] {
  return listEvents(record, component, "print").map(({ text }) => text);
}

/**
 * Returns the first value of each tuple that the component emits or executes, and a `†` for each kill of its worker.
 */
function formatValues(record: RunRecord, component: string, kind: "emit" | "execute" = "emit"): string {
  const events = listEvents(record, component, kind, "death");
  return events.map((event) => ("values" in event ? event.values[0] : "†")).join(" ");
}

describe("a spout and a bolt on Java's workers", { skip: interopSkipped }, () => {
  const { run } = useRunner("Logs");

  it("gives a later run the reference run's values, and treats the bolt's log as its printed output", async () => {
    const reference = await run({ seed: 0 });
    assert.deepEqual(listPrints(reference, "logs"), [...[1, 2, 3, 4, 5, 6, 7].map((n) => `got ${n}`), "done"]);
    const emits = listEvents(reference, "numbers", "emit");
    const recordedInput = { numbers: emits.map(({ encoded = "" }) => encoded) };
    const again = await run({ recordedInput, faults: [{ kind: "loss", component: "logs", taskIndex: 0, tuple: 2 }] });
    const listValues = (events: typeof emits) => events.map(({ values }) => values);
    const values = listValues(listEvents(again, "numbers", "emit"));
    const [number, time, uuid] = values.pop() ?? [];
    assert.deepEqual(values, listValues(emits));
    // The spout generates a new UUID for the replay, so the UUID is not compared.
    assert.deepEqual([number, time], values[2]?.slice(0, 2));
    assert.notEqual(uuid, values[2]?.[2]);
  });

  it("kills a task during an input pause and at the end, and continues the input after the restart", async () => {
    const record = await run({
      placement: { numbers: [0], logs: [1] },
      pauses: [3],
      faults: [
        { kind: "kill-at-rest", component: "logs", taskIndex: 0, pause: 3 },
        { kind: "kill-at-rest", ...numbers, pause: null },
      ],
    });
    assert.equal(formatValues(record, "logs", "execute"), "1 2 3 † 4 5 6 7 1 2 3 4 5 6 7");
    assert.deepEqual(listEvents(record, "numbers", "spout-fail"), []);
  });

  it("fails, omits and repeats messages", async () => {
    const record = await run({
      faults: [{ kind: "failures", ...numbers, message: 0 }],
      omissions: [{ ...numbers, index: 1 }],
      replays: [4, 2, 4].map((index) => ({ ...numbers, index })),
    });
    assert.equal(formatValues(record, "logs", "execute"), "3 4 5 6 7 1 5 3 5");
    const fails = listEvents(record, "numbers", "spout-fail").map(({ isForced }) => isForced);
    assert.deepEqual(fails, Array(10).fill(true));
    assert.deepEqual(
      listPrints(record, "numbers").sort(),
      [1, 2, 3, 4, 5, 6, 7].map((n) => `ack ${n}`),
    );
  });

  it("reverses the input", async () => {
    assert.equal(formatValues(await run({ input: "reversed" }), "logs", "execute"), "7 6 5 4 3 2 1");
  });
});

describe("a kill in a reused JVM", { skip: interopSkipped }, () => {
  const { run } = useRunner("Remembers");

  it("resets static fields, and ends the process only if the user's code has started a thread", async () => {
    const pauses = [2, 4];
    const faults = pauses.map(
      (pause) => ({ kind: "kill-at-rest", component: "remembers", taskIndex: 0, pause }) as const,
    );
    const record = await run({ placement: { remembers: [1] }, pauses, faults });
    assert.deepEqual(
      listEvents(record, "logs", "execute").map(({ values }) => values),
      [1, 2, 1, 2, 1, 2, 3].map((count) => [{ count }, { count }]),
    );
    const processes = listPrints(record, "remembers");
    assert.deepEqual(
      processes.map((name) => processes.indexOf(name)),
      [0, 0, 0, 0, 4, 4, 4],
    );
  });
});

describe("a Python bolt on Java's workers", { skip: interopSkipped }, () => {
  const { run } = useRunner("Tally");

  it("has its print and ack recorded inside execute, dies with its worker, and keeps its file", async () => {
    const faults = [{ kind: "kill-at-rest", component: "tally", taskIndex: 0, pause: 3 }] as const;
    const record = await run({ placement: { tally: [1] }, pauses: [3], faults });
    assert.deepEqual(record.files, { "resources/counts.txt": "1231234" });
    const steps = ["execute", "print", "ack", "return"] as const;
    assert.deepEqual(
      listEvents(record, "tally", ...steps).map(({ kind }) => kind),
      Array(7).fill(steps).flat(),
    );
  });
});

describe("windows on Java's workers", { skip: interopSkipped }, () => {
  const { run, getTopology } = useRunner("Concat");
  const windows = {
    count: "123 456 7",
    "after-count": "1234567",
    "sliding-count": "12 1234 3456 567",
    arrival: "1234567",
    "sliding-arrival": "1234567 1234567",
    event: "123 456 7",
    "sliding-event": "12 1234 3456 567 7",
    "event-count": "123 456 7",
  };

  it("are marked in the graph", () => {
    const windowed = getTopology().components.filter(({ isWindowed }) => isWindowed);
    assert.deepEqual(new Set(windowed.map(({ id }) => id)), new Set([...Object.keys(windows), "join"]));
  });

  it("close at the end of the input, but not when the input pauses", async () => {
    const record = await run({ pauses: [3, 5] });
    assert.deepEqual(Object.fromEntries(Object.keys(windows).map((id) => [id, formatValues(record, id)])), windows);
    assert.deepEqual(formatValues(record, "join").split(" ").sort(), ["123", "456", "7"]);
    assert.equal(listEvents(record, "numbers", "spout-ack").length, 7);
  });

  it("close before a lost tuple times out, so its replay is late", async () => {
    const faults = [{ kind: "loss", component: "event", taskIndex: 0, tuple: 1 }] as const;
    const record = await run({ placement: { late: [1] }, faults });
    const emits = listEvents(record, "event", "emit").filter(({ stream }) => stream === "default");
    assert.deepEqual(
      emits.map(({ values }) => values[0]),
      ["13", "456", "7"],
    );
    assert.equal(formatValues(record, "numbers"), "1 2 3 4 5 6 7 2");
    assert.equal(formatValues(record, "count"), "123 456 7 2");
    const [late] = listEvents(record, "late", "execute");
    assert.match(JSON.stringify(late?.values), /^\[\{"n":2,"time":2000,/);
  });

  it("that use arrival time close during the pauses of a slow input", async () => {
    const record = await run({ input: "slow" });
    assert.equal(formatValues(record, "arrival"), "1 23 4567");
    assert.equal(formatValues(record, "event"), windows.event);
  });
});

describe("stateful windows on Java's workers", { skip: interopSkipped }, () => {
  const { run } = useRunner("StatefulConcat");

  it("close at the end of the input, and their tuples are acked", async () => {
    const record = await run({ pauses: [4] });
    assert.deepEqual(listPrints(record, "stateful"), ["123", "456", "7"]);
    assert.deepEqual(listPrints(record, "persistent"), ["1234567"]);
    assert.equal(listEvents(record, "numbers", "spout-ack").length, 7);
  });
});
