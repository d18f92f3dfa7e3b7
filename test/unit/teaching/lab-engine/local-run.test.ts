import assert from "node:assert/strict";
import { readdir, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { exitCodes } from "../../../../src/platform/base/index.ts";
import { createRealRuntime, type Runtime } from "../../../../src/runtime/index.ts";
import { formatProblemLine, runLinesMax } from "../../../../src/software/lab-folders.ts";
import { recordLocalRun } from "../../../../src/software/local-runs.ts";
import { listReasons } from "../../../../src/teaching/lab-engine/expected-failure.ts";
import { createLocalCheck } from "../../../../src/teaching/lab-engine/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

const real = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
const blame = { en: "the bolt got nothing", zh: "" };

/** One `storm-lab local`. It ends after `secs` of virtual time. */
interface PlannedRun {
  readonly secs: number;
  readonly code?: number | null;
  readonly output?: readonly string[];
  readonly onStart?: () => Promise<unknown>;
}

/** Each start of `local` consumes the next entry of `runs`. */
function createCheck(folder: string, runs: PlannedRun[]) {
  process.env.STORM_LAB_HOME = folder;
  let nowMs = 0;
  let onTime = () => {};
  const signals: string[] = [];
  const spawn = async () => {
    const { secs, code = 0, output = [], onStart } = runs.shift() ?? assert.fail("one run too many");
    const { promise: exited, resolve } = Promise.withResolvers();
    const endMs = nowMs + secs * 1000;
    onTime = () => void (nowMs >= endMs && resolve({ code }));
    await onStart?.();
    const signal = (name: string) => {
      signals.push(name);
      resolve({ code: 0 });
    };
    const onOutput = (listener: (stream: string, line: string) => void) => {
      for (const line of output) listener("stderr", line);
    };
    return { exited, signal, onOutput };
  };
  const after = (delayMs: number, callback: () => void) => {
    const immediate = setImmediate(() => {
      nowMs += delayMs;
      onTime();
      callback();
    });
    return { cancel: () => clearImmediate(immediate) };
  };
  const processes = { spawn, getIdentity: (pid: number) => real.processes.getIdentity(pid) };
  const runtime = {
    ...real,
    processes,
    timers: { after },
    clock: { monotonicMs: () => nowMs, nowMs: () => nowMs },
  } as unknown as Runtime;
  const check = createLocalCheck(["."], blame, () => ({ met: false, seen: blame }));
  const ask = async () => {
    const { isUnfinished, seen } = await check({ runtime, folder, labFolder: "/lab", baselines: new Map() });
    assert.equal(isUnfinished === true, seen !== blame);
    return listReasons(seen)[0] ?? seen.en;
  };
  return { ask, signals, check: () => check({ runtime, folder, labFolder: "/lab", baselines: new Map() }) };
}

describe("a check that runs the student's program", () => {
  it("gives no verdict when it times out, retries with more time, and then caches the verdict", async () => {
    await using folder = await createTemporaryDirectory();
    const { ask } = createCheck(folder.path, [{ secs: 130 }, { secs: 130 }]);
    assert.equal(await ask(), "run-timed-out");
    assert.deepEqual([await ask(), await ask()], [blame.en, blame.en]);
  });

  it("shows only the run's fatal error, in both languages, even after a long output", async () => {
    await using folder = await createTemporaryDirectory();
    const output = [
      formatProblemLine({ en: "a warning", zh: "警告", severity: "warning" }),
      ...Array<string>(runLinesMax).fill("noise"),
      formatProblemLine({ en: "A.java:3: null", zh: "A.java:3：空值", severity: "fatal" }),
    ];
    const { seen, runs } = await createCheck(folder.path, [{ secs: 1, output }]).check();
    assert.deepEqual([seen.en, seen.zh, listReasons(seen)], ["A.java:3: null", "A.java:3：空值", ["run-fatal"]]);
    assert.doesNotMatch(runs?.[0]?.output.en ?? "", /severity/);
  });

  it("gives no verdict if the local run gives up or is killed", async () => {
    await using folder = await createTemporaryDirectory();
    const { ask } = createCheck(folder.path, [
      { secs: 1, code: exitCodes.deadline },
      { secs: 1, code: null },
    ]);
    assert.equal(await ask(), "run-stalled");
    assert.equal(await ask(), "run-killed");
  });

  it("stops its run when the student starts a run, and waits for the student's run to end", async () => {
    await using folder = await createTemporaryDirectory();
    await using students = new AsyncDisposableStack();
    const onStart = async () => students.use(await recordLocalRun(real, folder.path, folder.path));
    const { ask, signals } = createCheck(folder.path, [{ secs: 60, onStart }, { secs: 1 }]);
    assert.equal(await ask(), "own-run-active");
    assert.equal(await ask(), "own-run-active");
    assert.deepEqual(signals, ["SIGINT"]);
    await students.disposeAsync();
    assert.equal(await ask(), blame.en);
  });

  it("does not wait for a run that was killed", async () => {
    await using folder = await createTemporaryDirectory();
    await writeFile(folder.join(`local-run-${process.pid}`), `an earlier process\n${folder.path}`);
    assert.equal(await createCheck(folder.path, [{ secs: 1 }]).ask(), blame.en);
    assert.deepEqual(await readdir(folder.path), []);
  });

  it("ends its run when a file is saved", async () => {
    await using folder = await createTemporaryDirectory();
    const onStart = () => writeFile(folder.join("Main.java"), "");
    assert.match(await createCheck(folder.path, [{ secs: 60, onStart }]).ask(), /saved/);
  });
});
