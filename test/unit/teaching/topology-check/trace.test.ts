/**
 * Tests what `check` infers from a run's events: replays, dropped tuples, and the role of a terminal bolt's output and
 * fields.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { printsEachTuple } from "../../../../src/teaching/topology-check/analysis/line-views.ts";
import { findDroppedTuple } from "../../../../src/teaching/topology-check/analysis/loss-causes.ts";
import { listReplays } from "../../../../src/teaching/topology-check/analysis/replays.ts";
import { RunSummary } from "../../../../src/teaching/topology-check/analysis/run-summary.ts";
import { createSnapshotView } from "../../../../src/teaching/topology-check/analysis/value-views.ts";
import { mayBeCache } from "../../../../src/teaching/topology-check/analysis/views.ts";
import { findInterruptedSaves } from "../../../../src/teaching/topology-check/analysis/write-causes.ts";
import { planDecisiveFaults } from "../../../../src/teaching/topology-check/fault-plans.ts";
import type { ComponentNode, Scenario, TaskEvent } from "../../../../src/teaching/topology-check/runner.ts";

const spout = 1;
const bolt = 2;
const nodes: ComponentNode[] = [
  { id: "spout", kind: "spout", tasks: 1, inputs: [] },
  {
    id: "bolt",
    kind: "bolt",
    tasks: 1,
    inputs: [{ componentId: "spout", streamId: "default", grouping: { type: "shuffle" } }],
  },
];
const scenario: Scenario = {
  seed: 0,
  placement: { spout: [0], bolt: [0] },
  input: "unchanged",
  tuplesMax: 9,
  pauses: [],
  faults: [],
  replays: [],
  omissions: [],
  recordedInput: {},
};

function summarize(...events: readonly (TaskEvent | TaskEvent[])[]): RunSummary {
  const tasks = nodes.map(({ id }, at) => ({ id: at + 1, component: id, index: 0, worker: 0 }));
  const all = [{ task: bolt, kind: "start" } as const, ...events.flat()];
  return new RunSummary(nodes, scenario, { tasks, events: all, ending: "complete", limitedSpouts: [], stored: {} });
}

function emit(word: string, messageId: string | null): TaskEvent {
  return { task: spout, kind: "emit", stream: "default", values: [word], messageId, anchors: [] };
}

function lose(word: string): TaskEvent {
  return { task: bolt, kind: "loss", source: spout, stream: "default", values: [word] };
}

function fail(messageId: string): TaskEvent {
  return { task: spout, kind: "spout-fail", messageId };
}

function execute(input: number, word: string, kind: "print" | "write", text: string): TaskEvent[] {
  return [
    { task: bolt, kind: "execute", input, source: spout, stream: "default", values: [word], isTracked: true },
    { task: bolt, kind, text },
    { task: bolt, kind: "return", input },
  ];
}

describe("the kills at rest of a join", () => {
  /** Each letter is the key of one message. */
  function planPauses(left: string, right: string) {
    const spouts = ["left", "right"].map((id) => ({ id, kind: "spout", tasks: 1, inputs: [] }) as const);
    const inputs = spouts.map(
      ({ id }) => ({ componentId: id, streamId: "default", grouping: { type: "shuffle" } }) as const,
    );
    const graph: ComponentNode[] = [...spouts, { id: "join", kind: "bolt", tasks: 1, inputs }];
    const tasks = graph.map(({ id }, at) => ({ id: at + 1, component: id, index: 0, worker: 0 }));
    const events = [...left, ...right].flatMap((key, input): TaskEvent[] => {
      const source = input < left.length ? 1 : 2;
      return [
        { ...emit(key, key), task: source },
        { task: 3, kind: "execute", input, source, stream: "default", values: [key], isTracked: true },
        { task: 3, kind: "return", input },
      ];
    });
    const reference = new RunSummary(graph, scenario, {
      tasks,
      events,
      ending: "complete",
      limitedSpouts: [],
      stored: {},
    });
    const baseline = { reference, views: [], isTransactional: false, coordinators: [], stableColumns: new Map() };
    return planDecisiveFaults(baseline, 1)[0]?.pauses;
  }

  it("include one between the halves of a pair", () => assert.deepEqual(planPauses("abcd", "bacd"), [1, 3]));

  it("get no further one if the last separates a pair", () => assert.deepEqual(planPauses("abcd", "badc"), [3]));
});

describe("the kills of a bolt that saves files", () => {
  const write = (text: string, mode: "replace" | "move"): TaskEvent[] => [
    { task: bolt, kind: "write", text, isFile: true },
    { task: bolt, kind: "open", text, mode },
  ];
  const save = [...write("store.new", "replace"), ...write("store", "move")];

  /** Each argument has the writes for one input. The call of `execute` is a step before them, and the ack one after. */
  function planKills(...inputs: TaskEvent[][]): number[] {
    const reference = summarize(
      ...inputs.flatMap((writes, input) => [
        emit("tea", `${input}`),
        execute(input, "tea", "print", "").toSpliced(1, 1, ...writes, { task: bolt, kind: "ack", input }),
      ]),
    );
    const baseline = { reference, views: [], isTransactional: false, coordinators: [], stableColumns: new Map() };
    const faults = planDecisiveFaults(baseline, 1).flatMap((plan) => plan.faults);
    return faults.flatMap((fault) => (fault.kind === "kill" && fault.component === "bolt" ? fault.step : []));
  }

  it("include one between two saves, but none inside an atomic save", () => {
    assert.deepEqual(planKills(save), [3]);
    assert.deepEqual(planKills([...save, ...save]), [5, 3]);
    assert.deepEqual(planKills([...write("ids", "replace"), ...write("sums", "replace")]), [3, 2]);
  });

  it("show a loss if the replay is skipped after only one of two saves", () => {
    const run = (...writes: TaskEvent[]) => execute(0, "tea", "print", "").toSpliced(1, 1, ...writes);
    const killed = summarize(run(...save).slice(0, -1), { task: bolt, kind: "death" }, run());
    assert.equal(findInterruptedSaves(summarize(run(...save, ...save)), killed, "bolt")?.database, "store");
    assert.equal(findInterruptedSaves(summarize(run(...save)), killed, "bolt"), null);
  });

  it("include one after the first inputs if these were acked but not saved", () => {
    assert.deepEqual(planKills([], [], save, save, save), [11, 8, 4]);
  });
});

describe("a replay", () => {
  const listIndexes = (...events: TaskEvent[]) =>
    listReplays(summarize(), summarize(...events)).map(({ index }) => index);

  it("has the id of a failed message, whatever its values are", () => {
    assert.deepEqual(listIndexes(emit("tea", "a"), emit("oil", "b"), fail("b"), emit("oil, again", "b")), [1]);
  });

  it("is not a tuple that merely has the values or the id of an earlier tuple", () => {
    assert.deepEqual(listIndexes(emit("tea", null), lose("tea"), emit("tea", null)), []);
    assert.deepEqual(listIndexes(emit("tea", "a"), emit("tea", "b"), emit("oil", "a")), []);
  });

  it("may have a new id after a failure", () => {
    assert.deepEqual(listIndexes(emit("tea", "a"), fail("a"), emit("tea", "b")), [0]);
  });

  it("is recognized by its id while a restarted spout rereads its input, even if the next line is identical", () => {
    const first = emit("tea", "a");
    const second = emit("tea", "b");
    assert.deepEqual(
      listIndexes(first, second, { task: spout, kind: "death" }, first, fail("a"), first, second),
      [0, 0, 1],
    );
  });

  it("includes every tuple that a spout rereads after a restart", () => {
    const input = [emit("tea", null), emit("oil", null)];
    assert.deepEqual(listIndexes(...input, { task: spout, kind: "death" }, ...input, emit("jam", null)), [0, 1]);
  });
});

describe("a lost tuple", () => {
  const findCause = (...events: TaskEvent[]) => findDroppedTuple(summarize(), summarize(...events), "bolt")?.cause;

  it("is not dropped by a kill between its ack and the return, unless work follows the ack", () => {
    const [begin, write, end] = execute(0, "tea", "write", "counts.db") as [TaskEvent, TaskEvent, TaskEvent];
    const ack: TaskEvent = { task: bolt, kind: "ack", input: 0 };
    const killAfter = (done: TaskEvent[], rest: TaskEvent[]) => {
      const run = (last: TaskEvent[]) => summarize(emit("tea", "a"), begin, done, last);
      return findDroppedTuple(run(rest), run([{ task: bolt, kind: "death" }]), "bolt")?.cause;
    };
    assert.equal(killAfter([write, ack], [end]), undefined);
    assert.equal(killAfter([ack], [write, end]), "early-ack");
  });

  it("is dropped unless its message is replayed", () => {
    assert.equal(findCause(emit("tea", null), lose("tea")), "no-message-id");
    assert.equal(findCause(emit("tea", "a"), lose("tea"), fail("a")), "no-replay");
    assert.equal(
      findDroppedTuple(
        summarize(),
        summarize(emit("tea", "a"), lose("tea"), fail("a"), emit("tea", "a"), execute(0, "tea", "print", "")),
        "bolt",
      ),
      null,
    );
  });
});

describe("a terminal bolt", () => {
  it("counts as merely printing its tuples if the same tuple always gives the same line", () => {
    const printsOnlyTuples = (...lines: string[]) => {
      const run = summarize(...lines.map((line, input) => execute(input, "tea", "print", line)));
      return printsEachTuple(run, "bolt", { chance: run, order: run, time: run });
    };
    assert.equal(printsOnlyTuples("10:00:01 tea", "10:00:02 tea"), true);
    assert.equal(printsOnlyTuples("tea 1", "tea 2"), false);
  });

  it("has a field treated as a possible cache only if the bolt writes output", () => {
    const hasCache = (kind: "print" | "write") => {
      const run = summarize(execute(0, "tea", kind, "counts.db"));
      return mayBeCache(createSnapshotView(run, "bolt", "fields", "counts"), run);
    };
    assert.deepEqual([hasCache("write"), hasCache("print")], [true, false]);
  });
});
