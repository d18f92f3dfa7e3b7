/** Compares the event-time windows of simulated workers with a plain loop over their files. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { type Line, plainSetup, type Row, type Setup, TimedRun } from "./timed-run.ts";
import { topologyId } from "./worker-fixture.ts";

/** One line every 100 ms after `fromMs`, up to `toMs`. */
function listLines(fromMs: number, toMs: number): Line[] {
  const times = Array.from({ length: (toMs - fromMs) / 100 }, (_, index) => fromMs + 100 * (index + 1));
  return times.map((atMs) => ({ key: "a", atMs, id: atMs }));
}

const countRows = ({ rows }: TimedRun) => rows.map(([name, ids]) => `${name}: ${ids.length}`);
const fourWindows = ["10000 a: 100", "20000 a: 100", "30000 a: 100", "40000 a: 100"];

function computeRows(lines: readonly Line[], { lengthMs, slideMs }: Setup, untilMs: number): Row[] {
  const rows = new Map<string, number[]>();
  for (const { key, atMs, id } of lines)
    for (let endMs = Math.ceil(atMs / slideMs) * slideMs; endMs < atMs + lengthMs && endMs < untilMs; endMs += slideMs)
      rows.set(`${endMs} ${key}`, [...(rows.get(`${endMs} ${key}`) ?? []), id]);
  return sortRows([...rows]);
}

function sortRows(rows: readonly Row[]): Row[] {
  return rows.toSorted(([a], [b]) => a.localeCompare(b));
}

function drawSetup(random: SeededRandom, seed: number): Setup {
  return {
    seed,
    workers: 1 + random.below(2),
    spoutTasks: 1 + random.below(2),
    parseTasks: 1 + random.below(3),
    relay: (["plain", "async", "callback"] as const)[random.below(3)]!,
    windowTasks: 1 + random.below(2),
    lengthMs: 5000 * (1 + random.below(2)),
    slideMs: 5000,
    isStateful: random.chance(0.3),
    conf: random.chance(0.3) ? { "topology.max.spout.pending": 60 } : {},
  };
}

/** Appends to three files that are far apart in time, and interrupts the topology. */
async function runSteps(run: TimedRun, random: SeededRandom, setup: Setup, interrupt: () => Promise<void>) {
  const lines: Line[] = [];
  const files = ["a", "b", "c"].map((name) => ({ name, atMs: 1000 + random.below(100_000) }));
  const append = async (file: (typeof files)[number], keys: readonly string[]) => {
    const added = keys.map((key, index) => {
      file.atMs += random.below(1000);
      return { key, atMs: file.atMs, id: lines.length + index };
    });
    lines.push(...added);
    await run.append(file.name, added);
  };
  // Each file has two of the keys, so a task may get nothing from it.
  const appendToAll = async () => {
    for (const [index, file] of files.entries())
      await append(
        file,
        Array.from({ length: 2 + random.below(60) }, () => "wxyz"[index + random.below(2)]!),
      );
  };
  run.failsLine = () => random.chance(0.01);
  run.failsRow = () => random.chance(0.05);
  await appendToAll();
  await run.begin();
  for (let step = 0; step < 4; step++) {
    await run.wait(random.below(8000));
    if (random.chance(0.5)) await interrupt();
    await appendToAll();
  }
  const untilMs = Math.max(...files.map(({ atMs }) => atMs)) + 2 * setup.lengthMs;
  const expected = computeRows(lines, setup, untilMs);
  for (const file of files) {
    file.atMs = untilMs + setup.lengthMs;
    await append(file, ["w", "x", "y", "z"]);
  }
  const listRows = () => run.rows.filter(([name]) => Number.parseInt(name, 10) < untilMs);
  const isComplete = () => new Set(listRows().map(([name]) => name)).size >= expected.length;
  for (let seconds = 0; seconds < 300 && !isComplete(); seconds++) await run.wait(1000);
  return { expected, actual: listRows() };
}

describe("event-time windows on a cluster", () => {
  it("emit a failed result again", async () => {
    const run = new TimedRun(plainSetup);
    let failures = 1;
    run.failsRow = () => failures-- > 0;
    await run.append("times", listLines(0, 45_000));
    await run.begin();
    await run.wait(15_000);
    assert.deepEqual(countRows(run).sort(), fourWindows);
  });

  it("are not emitted again for a late line that arrives after a restart", async () => {
    const run = new TimedRun(plainSetup);
    await run.append("times", listLines(0, 25_000));
    await run.begin();
    await run.wait(10_000);
    await run.restart(() => run.append("times", listLines(4900, 5000)));
    await run.wait(10_000);
    await run.append("times", listLines(25_000, 45_000));
    await run.wait(10_000);
    assert.deepEqual(countRows(run), fourWindows);
  });

  it("wait for a quiet file until it is idle, but not for ever", async () => {
    const run = new TimedRun(plainSetup);
    await run.append("slow", listLines(0, 5000));
    await run.append("fast", listLines(10_000, 45_000));
    await run.begin();
    await run.wait(40_000);
    // The time for which the topology is inactive does not count.
    await run.fixture.nimbus.setStatus(topologyId, "INACTIVE");
    await run.wait(70_000);
    await run.fixture.nimbus.setStatus(topologyId, "ACTIVE");
    await run.wait(10_000);
    assert.deepEqual(run.rows, []);
    await run.append("slow", listLines(5000, 10_000));
    await run.wait(70_000);
    assert.deepEqual(countRows(run), fourWindows);
  });

  it("hold each line once if the acker is far behind", async () => {
    // Each executor has its own worker, and the first is the acker.
    const conf = { "topology.message.timeout.secs": 4 };
    const run = new TimedRun({ ...plainSetup, workers: 6, lengthMs: 2000, slideMs: 2000, conf });
    await run.append("times", listLines(0, 100));
    await run.begin();
    await run.wait(2000);
    await run.block(0, async () => {
      await run.append("times", listLines(100, 1000));
      await run.wait(12_000);
    });
    await run.append("times", listLines(1000, 2500));
    await run.wait(5000);
    assert.deepEqual(countRows(run), ["2000 a: 20"]);
  });

  it("wait a minute for a file after a restart, even if none has closed yet", async () => {
    const run = new TimedRun(plainSetup);
    await run.append("slow", listLines(0, 5000));
    await run.append("fast", listLines(10_000, 45_000));
    await run.begin();
    await run.wait(5000);
    await run.restart();
    await run.wait(25_000);
    await run.append("slow", listLines(5000, 10_000));
    await run.wait(70_000);
    assert.deepEqual(countRows(run), fourWindows);
  });

  it("equal those of a plain loop, in spite of failed tuples and restarts", async () => {
    for (const seed of generateSeeds({ smoke: 2 })) {
      const random = new SeededRandom(seed, "restarts");
      const setup = drawSetup(random, seed);
      const run = new TimedRun(setup);
      const { expected, actual } = await runSteps(run, random, setup, () => run.restart());
      assert.deepEqual(sortRows(actual), expected, JSON.stringify(setup));
    }
  });

  it("are complete each time that they are emitted, in spite of crashes", async () => {
    for (const seed of generateSeeds({ smoke: 2 })) {
      const random = new SeededRandom(seed, "crashes");
      const setup = drawSetup(random, seed);
      const run = new TimedRun(setup);
      const { expected, actual } = await runSteps(run, random, setup, () => run.crash(random.below(setup.workers)));
      // A crash may repeat tuples and results.
      const distinct = new Set(actual.map(([name, ids]) => JSON.stringify([name, [...new Set(ids)]])));
      const rows = [...distinct].map((row) => JSON.parse(row) as Row);
      assert.deepEqual(sortRows(rows), expected, JSON.stringify(setup));
    }
  });
});
