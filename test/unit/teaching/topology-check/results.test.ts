import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createClockMask } from "../../../../src/teaching/topology-check/analysis/clock-mask.ts";
import {
  createTaskMask,
  isRefilled,
  maskWindowNumber,
} from "../../../../src/teaching/topology-check/analysis/guesses.ts";
import { readNumbers } from "../../../../src/teaching/topology-check/analysis/line-views.ts";
import { RunSummary } from "../../../../src/teaching/topology-check/analysis/run-summary.ts";
import { listStoredViews } from "../../../../src/teaching/topology-check/analysis/stored-views.ts";
import { compareTaskReports } from "../../../../src/teaching/topology-check/analysis/task-reports.ts";
import type { ComparedView } from "../../../../src/teaching/topology-check/analysis/view.ts";
import type { RunRecord, Scenario } from "../../../../src/teaching/topology-check/runner.ts";

const startMs = Date.UTC(2030, 0, 1, 12, 30);

function createRun(record: Partial<RunRecord>): RunSummary {
  const tasks = [0, 1].map((id) => ({ id, component: "last", index: id, worker: 0 }));
  const nodes = [{ id: "last", kind: "bolt", tasks: 2, isWindowed: true, inputs: [] }] as const;
  const interval = { startMs, endMs: startMs + 1000 };
  return new RunSummary(nodes, {} as Scenario, {
    tasks,
    interval,
    events: [],
    stored: {},
    ending: "complete",
    limitedSpouts: [],
    ...record,
  });
}

/** `keys` lists the keys that each of the two tasks receives. */
function judgeReports(whole: string[], parts: string[], keys = [["east"], ["west", "西区"]]) {
  const arrival = { kind: "execute", source: 9, stream: "default", isTracked: true } as const;
  const events = keys.flatMap((own, task) => own.map((key, input) => ({ ...arrival, task, input, values: [key] })));
  const reference = createRun({ events });
  const run = createRun({ events });
  const view = { component: "last", readLines: (each) => (each === run ? parts : whole) } as ComparedView;
  const found = compareTaskReports(reference, run, view);
  return found === "unknown" ? found : (found?.item ?? "same");
}

describe("the result of a check", () => {
  it("parses a number as negative only after a single minus sign", () => {
    const read = (line: string) => [...readNumbers([line]).values()][0]?.value;
    assert.deepEqual(["aqn----5", "aqn-5", "aqn -5", "aqn-->-5", "茶: 5元"].map(read), [5, 5, -5, -5, 5]);
  });

  it("omits the time of day even if it is the same in all runs, but keeps a time from the input", () => {
    const run = createRun({});
    const mask = createClockMask(
      run,
      { chance: run, time: run, order: run },
      () => "12:30 2023-11-14 22:14 1700000041000",
    );
    assert.equal(mask("12:47 2023-11-14 22:14 1700000041000"), "… 2023-11-14 22:14 1700000041000");
  });

  it("reports the key that contains the time of day, and compares the other keys", () => {
    const store = (total: number, updated: number) => createRun({ stored: { Redis: { total, updated } } });
    const reference = store(3, startMs);
    const other = store(3, startMs + 5);
    const [view] = listStoredViews(reference, "last", "Redis", { chance: other, time: other, order: other });
    assert.deepEqual(view?.ignored, ["updated"]);
    assert.deepEqual(view?.read(other), view?.read(reference));
    assert.notDeepEqual(view?.read(store(2, startMs)), view?.read(reference));
  });

  it("keeps a total that differs from run to run, and each key that is a number", () => {
    const store = (total: number) =>
      createRun({
        stored: {
          Redis: {
            sales: [
              { shop: 1, total },
              { shop: 2, total: 7 },
            ],
          },
        },
      });
    const other = store(6);
    const views = listStoredViews(store(5), "last", "Redis", { chance: other, time: other, order: other });
    assert.equal(views.length, 2);
    for (const { read } of views) assert.notDeepEqual(read(store(99)), read(store(5)));
  });

  it("omits task and window numbers, and a map that each window refills", () => {
    assert.equal(createTaskMask(["a=1 task 3", "b=2 task 3"])("a=1 task 4"), "a=1 task …");
    assert.equal(createTaskMask(["task 1 done", "task 2 done"])("task 1 done"), "task 1 done");
    assert.deepEqual(["window #3: 5", "window 12:30"].map(maskWindowNumber), ["window #…: 5", "window 12:30"]);
    assert.deepEqual([isRefilled([{ a: 2 }, { a: 1 }]), isRefilled([{ a: 2 }, { a: 3, b: 1 }])], [true, false]);
  });
});

describe("the reports of several tasks", () => {
  it("match the reference if each task prints the heading and its own part of a map", () => {
    assert.equal(
      judgeReports(["window 1", "{east=3, west=5}"], ["window 1", "{east=3}", "window 1", "{west=5}"]),
      "same",
    );
  });

  it("differ from the reference if they split a key, a ranking or the only total", () => {
    assert.equal(judgeReports(["西区最高5元"], ["西区最高5元", "西区最高4元"], [["西区"], ["西区"]]), "西区最高4元");
    assert.equal(judgeReports(["1. west 5"], ["1. west 5", "1. east 3"]), "1. east 3");
    assert.equal(judgeReports(["sum 8"], ["sum 3", "sum 5"]), "sum 8");
  });

  it("are inconclusive if the keys are correct but each task prints a partial total", () => {
    assert.equal(judgeReports(["east 3", "west 5", "sum 8"], ["east 3", "sum 3", "west 5", "sum 5"]), "unknown");
  });
});
