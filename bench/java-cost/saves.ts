/** Measures the wait from a save to its verdict in lab 2, with `lab start` open. Both builds take turns at one step. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { appendFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { must } from "../../src/platform/base/index.ts";
import { findLab, type LabStep } from "../../src/teaching/lab-engine/index.ts";
import { terminalSize } from "../../test/hosts/student-machine.ts";
import { timeouts } from "../../test/kit/index.ts";
import { builtInLabs } from "../../test/kit/labs.ts";
import { listEdits, saveSolution } from "../../test/tui/student-edits.ts";
import { TestTerminal } from "../../test/tui/terminal.ts";
import { BenchCluster } from "../cluster/lab.ts";
import { type Figures, repeat, runInTurns } from "../comparison.ts";
import { editMs } from "../lesson/saves.ts";
import type { Comparison } from "./peer-parts.ts";
import { type Side, waitUntil } from "./side.ts";

const verdict = /✓ done.*Enter next/s;
const labId = "word-count";
const { steps } = must(findLab(builtInLabs, labId).java, "the lab in Java");
/** The first step in which a student changes a running topology. */
const measuredIndex = steps.findIndex(({ id }) => id === "once");
const measuredStep = must(steps[measuredIndex], "the measured step");

export async function measureSaves({ sides, rounds }: Comparison): Promise<Figures[][]> {
  await using resources = new AsyncDisposableStack();
  const [before, now] = await Promise.all(sides.map((side) => reachStep(side, resources)));
  return await repeat(rounds, () => runInTurns(measureSave, must(before, "a build"), must(now, "a build")));
}

async function reachStep({ root, home }: Side, resources: AsyncDisposableStack): Promise<BenchCluster> {
  // The home keeps its jars and class archives between runs, but must not keep the lab's progress.
  for (const name of ["labs", labId]) await rm(join(home, name), { recursive: true, force: true });
  const cluster = resources.use(await BenchCluster.make(root, home));
  await cluster.run("up", "--ports", "free");
  await cluster.run("lab", "start", labId, "--in", "java", "--manual", "--folder", labId);
  for (const step of steps.slice(0, measuredIndex)) {
    if (step.kind === "predict") await cluster.run("lab", "predict", "2");
    else await solve(cluster, step);
    await cluster.run("lab", "next");
  }
  return cluster;
}

async function solve(cluster: BenchCluster, step: LabStep): Promise<void> {
  await saveSolution(join(cluster.home, labId), labId, step);
  await runCommands(cluster, step);
  await waitUntil(`step ${step.id}`, () =>
    cluster.run("lab", "check").then(
      () => true,
      () => false,
    ),
  );
}

async function runCommands(cluster: BenchCluster, { test }: LabStep): Promise<void> {
  for (const action of test?.solution ?? [])
    if (Array.isArray(action)) await cluster.runIn(join(cluster.home, labId), ...action);
}

/** Afterwards the files, the topology and the step are as they were before. */
async function measureSave(cluster: BenchCluster): Promise<Figures> {
  const seconds = await timeSave(cluster);
  await cluster.run("lab", "reset");
  await runCommands(cluster, measuredStep);
  return { "lab 2, from a save to its verdict, s": seconds };
}

async function timeSave(cluster: BenchCluster): Promise<number> {
  const folder = join(cluster.home, labId);
  await using screen = new TestTerminal([...cluster.command, "lab", "start"], cluster.env, terminalSize, folder);
  await screen.waitFor(/q quit/, timeouts.command);
  await sleep(editMs);
  assert.doesNotMatch(screen.text, verdict, "the step is done before the save");
  const startMs = performance.now();
  // Without a new comment, the build would come from the cache.
  const [file] = must(listEdits(measuredStep)[0], "the step's edit");
  await appendFile(join(folder, file), `// ${randomUUID()}\n`);
  await saveSolution(folder, labId, measuredStep);
  screen.type("u");
  await screen.waitFor(verdict, timeouts.command);
  return (performance.now() - startMs) / 1000;
}
