/** Types a student's first lesson inside node1. Each build gets the same commands, and hosts of its own. */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { must } from "../../src/platform/base/index.ts";
import { findLab } from "../../src/teaching/lab-engine/index.ts";
import { timeouts } from "../../test/kit/index.ts";
import { builtInLabs } from "../../test/kit/labs.ts";
import { type Edit, listEdits, saveEdit } from "../../test/tui/student-edits.ts";
import type { Figures } from "../comparison.ts";
import { sum } from "../kit.ts";
import { importBundle, type Student, startOnHosts, startStudent } from "./student.ts";

const folder = "lab-2-word-count";
const submit = `cd ${folder}; storm-lab submit --replace . WordCountTopology`;
const { steps } = must(findLab(builtInLabs, "word-count").java, "the lab in Java");
/** Steps are found by their titles, because the baseline's lab may have others between them, and its own wording. */
const titles = {
  missing: /submit (it|with a missing file)/i,
  count: /count a file|ship the file/i,
  once: /read (it|the file only) once/i,
  together: /in one place|group by word/i,
};
/** The edit for a step whose solution has none. */
const smallEdit: Edit = ["src/main/java/org/example/SplitBolt.java", "public class", "public final class"];

export async function measureLesson(bundle: string): Promise<Figures> {
  await using student = await startStudent(bundle);
  const { meter } = student;
  const startMs = performance.now();
  await meter.measure("import", () => student.run(importBundle));
  await meter.measure("up", () => student.run(startOnHosts));
  await doWordCount(student);
  const lesson = {
    ...meter.cpuSeconds,
    "all of these, processor s": sum(Object.values(meter.cpuSeconds)),
    "all of these, s": (performance.now() - startMs) / 1000,
  };
  await leaveStepOpen(student);
  return { ...lesson, ...meter.cpuSeconds, ...meter.peaksMb };
}

/**
 * Does the word count up to its last step on the cluster. From the second step on, the lab is open in a second
 * terminal, and checks by itself.
 */
async function doWordCount({ home, run, open, meter }: Student): Promise<void> {
  const solve = async (id: string, command: string): Promise<void> => {
    const edits =
      id === "count"
        ? [smallEdit]
        : listEdits(
            must(
              steps.find((step) => step.id === id),
              id,
            ),
          );
    for (const edit of edits) await saveEdit(join(home, folder), edit);
    await run(command);
  };
  await meter.measure("choosing Java", () =>
    run(`storm-lab lab start 2 --in java --fetch-jdk --manual --folder ${folder}`),
  );
  await meter.measure("first local", () =>
    solve("first", `cd ${folder}; storm-lab local . FirstTopology; storm-lab lab check; storm-lab lab next`),
  );
  await using screen = open("storm-lab lab start");
  let edits = 0;
  let number = 1;
  /** Advances to the step, and solves it. */
  const reach = async (id: keyof typeof titles, command: string): Promise<void> => {
    const position = `step ${++number} of `;
    const waitFor = (text: string) => screen.waitFor(new RegExp(`${position}[^]*${text}`), timeouts.job);
    await waitFor("q quit");
    const heading = screen.text.slice(screen.text.indexOf(position)).split("\n", 2).join();
    const isPrediction = heading.includes("predict");
    const isReached = titles[id].test(heading);
    if (isPrediction) screen.type("2");
    if (isReached) await solve(id, command);
    await waitFor(isPrediction ? "Enter next" : "✓ done[^]*Enter next");
    screen.type("\r");
    if (!isReached) await reach(id, command);
  };
  await meter.measure("first submit", () => reach("missing", `${submit} /stormdata/wordcount.txt`));
  for (const id of ["count", "once", "together"] as const)
    await meter.measure(`edit ${++edits}`, () => reach(id, submit));
  await run("storm-lab kill wordcount2 -w 0");
}

/** Shows the step of lab 1 that waits for a killed worker in the dashboard. */
async function leaveStepOpen({ run, open, meter }: Student): Promise<void> {
  const pass = "until storm-lab lab check; do sleep 2; done; storm-lab lab next";
  await run(`storm-lab lab start 1 --in typescript --manual; ${pass}`);
  await run(`storm-lab submit lab-1-five-minutes/topology.ts; ${pass}`);
  await run("storm-lab lab predict 2; storm-lab lab next");
  await using screen = open("storm-lab dashboard");
  await screen.waitFor(/five-minutes/);
  screen.type("7");
  await screen.waitFor(/fault kill/);
  await sleep(10_000);
  await meter.measure("an open lab step for 30 s", () => sleep(30_000));
}
