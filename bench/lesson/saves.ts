/** Measures how long a student waits for a verdict in the Java labs, with `lab start` or the dashboard open. */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { must, quoteShellArg } from "../../src/platform/base/index.ts";
import { findLab, type LabStep } from "../../src/teaching/lab-engine/index.ts";
import { timeouts } from "../../test/kit/index.ts";
import { builtInLabs } from "../../test/kit/labs.ts";
import { saveSolution } from "../../test/tui/student-edits.ts";
import type { TestTerminal } from "../../test/tui/terminal.ts";
import type { Figures } from "../comparison.ts";
import { importBundle, type Student, startOnHosts, startStudent } from "./student.ts";

/** How long the student edits before she saves. JVMs may warm up meanwhile. */
export const editMs = 9000;
const idleMs = 20_000;

const screens = {
  "lab start": { predictKey: "2", predicted: "Enter next", done: "✓ done[^]*Enter next", nextKey: "\r" },
  // "Done." is the wording of the baseline's dashboard.
  dashboard: { predictKey: "b", predicted: "Your prediction: ", done: "(✓ Passed|Done\\. (Press|Run))", nextKey: "n" },
};

/**
 * Makes a host report 1 GB of memory, half of it available. The limit is not enforced, so a build that ignores it shows
 * in the peak memory instead of being killed.
 */
const reportOneGigabyte = `sed -E -e 's/^(MemTotal: *)[0-9]+/\\11000000/' \
-e 's/^(Mem(Free|Available): *)[0-9]+/\\1500000/' /proc/meminfo >/run/meminfo
mount --bind /run/meminfo /proc/meminfo`;

export async function measureLocalSaves(bundle: string): Promise<Figures> {
  await using student = await startStudent(bundle);
  await student.run(`${importBundle}; storm-lab up`);
  const figures: Figures = {};
  const words = new LabRun(student, "word-count", figures);
  await words.time("choosing Java and the first run", () => words.begin());
  await words.solve("lab start", "once", { missing: "first submit", once: "lab 2, a save" });
  await words.solve("dashboard", "together", { together: "lab 2, a save in the dashboard" });
  await student.run("storm-lab kill wordcount2 -w 0");
  const calls = new LabRun(student, "drpc", figures);
  await calls.begin();
  await calls.solve("lab start", "client", { batch: "lab 6, a save" });
  await calls.solve("dashboard", "once", { once: "lab 6, a save in the dashboard" });
  await student.run("for name in exclamation reach; do storm-lab kill $name-drpc -w 0; done");
  await sleep(editMs);
  await student.meter.measure("an idle cluster for 20 s", () => sleep(idleMs));
  return { ...figures, ...student.meter.cpuSeconds };
}

export async function measureSavesOnHosts(bundle: string): Promise<Figures> {
  await using student = await startStudent(bundle, { setUp: reportOneGigabyte });
  await student.run(`${importBundle}; ${startOnHosts}`);
  const figures: Figures = {};
  const words = new LabRun(student, "word-count", figures);
  await words.begin();
  await words.solve("lab start", "together", { once: "1 GB hosts: a save", together: "1 GB hosts: the next save" });
  return { ...figures, ...student.meter.peaksMb };
}

/** Solves the steps of one lab in order. */
class LabRun {
  readonly #student: Student;
  readonly #id: string;
  readonly #steps: readonly LabStep[];
  readonly #figures: Figures;
  #index = 0;

  constructor(student: Student, id: string, figures: Figures) {
    this.#student = student;
    this.#id = id;
    this.#steps = must(findLab(builtInLabs, id).java, "the lab in Java").steps;
    this.#figures = figures;
  }

  async time(title: string, work: () => Promise<unknown>): Promise<void> {
    const startMs = performance.now();
    await work();
    this.#figures[`${title}, s`] = (performance.now() - startMs) / 1000;
  }

  /** Starts the lab in a folder named after it, and solves the first step, whose check runs the program. */
  async begin(): Promise<void> {
    await this.#student.run(`storm-lab lab start ${this.#id} --in java --fetch-jdk --manual --folder ${this.#id}`);
    await this.#save(must(this.#steps[this.#index++], "a step"));
    await this.#student.run("storm-lab lab check; storm-lab lab next");
  }

  /** Solves the steps up to `lastId` with a screen open. `titles` names the figure of each step that is measured. */
  async solve(name: keyof typeof screens, lastId: string, titles: Readonly<Record<string, string>>): Promise<void> {
    const { predictKey, predicted, done, nextKey } = screens[name];
    await using screen = this.#student.open(`storm-lab ${name}`);
    if (name === "dashboard") {
      await screen.waitFor(/ACTIVE/);
      screen.type("7");
    }
    const waitForStep = () => screen.waitFor(new RegExp(`step ${this.#index + 1} of `), timeouts.command);
    // The step's heading may have scrolled away, but an earlier step's verdict is always followed by it.
    const waitFor = (text: string) => screen.waitFor(new RegExp(`${text}(?![^]*step \\d+ of )`), timeouts.command);
    for (const step of this.#steps.slice(this.#index, this.#steps.findIndex(({ id }) => id === lastId) + 1)) {
      await waitForStep();
      const title = titles[step.id];
      const work = () => this.#doStep(step, screen).then(() => waitFor(done));
      if (step.kind === "predict") {
        screen.type(predictKey);
        await waitFor(predicted);
      } else if (title === undefined) await work();
      else await this.#student.meter.measure(`${title}, with editing`, () => this.#editThen(title, work));
      screen.type(nextKey);
      this.#index++;
    }
    await waitForStep();
  }

  async #editThen(title: string, work: () => Promise<void>): Promise<void> {
    await sleep(editMs);
    await this.time(title, work);
  }

  /** Saves the solution. A step that changes code is then submitted with the key `u`, any other with its commands. */
  async #doStep(step: LabStep, screen: TestTerminal): Promise<void> {
    await this.#save(step);
    const actions = step.test?.solution ?? [];
    const commands = actions.filter((action): action is readonly string[] => Array.isArray(action));
    if (commands.length > 0 && commands.length < actions.length) return screen.type("u");
    for (const args of commands)
      await this.#student.run(`cd ${this.#id}; storm-lab ${args.map(quoteShellArg).join(" ")}`);
  }

  #save(step: LabStep): Promise<void> {
    return saveSolution(join(this.#student.home, this.#id), this.#id, step);
  }
}
