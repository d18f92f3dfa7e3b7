/**
 * Runs a measured topology with `storm-lab local` of one build. The topology works only on request, so that several
 * builds can alternate.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { waitUntil } from "../peer/compared-cluster.ts";
import { writeWhole } from "../peer/meter.ts";
import { readTaskFiles } from "../peer/readings.ts";
import { readCpuSeconds, readMemoryMb } from "../processes.ts";
import { type Answers, type Requests, type Workload, windowSlide } from "./options.ts";
import { findWrongTally } from "./tally.ts";

const outputCharactersMax = 4000;

export class LocalProcess implements Disposable {
  readonly #checkout: string;
  readonly #workload: Workload;
  readonly #folder = mkdtempSync(join(tmpdir(), "storm-lab-keyed-state-"));
  /** The number of workers, which equals the number of stateful tasks. */
  readonly #workers: number;
  readonly #requests = new Map<string, number>();
  #child: ChildProcess;
  #output = "";
  #units = 0;

  /** `checkout` is the folder of the storm-lab build to run. */
  constructor(checkout: string, workload: Workload) {
    this.#checkout = checkout;
    this.#workload = workload;
    this.#workers = workload.kind === "trident" ? 2 : 1;
    this.#child = this.#spawn();
    process.once("exit", this[Symbol.dispose]);
  }

  /** Returns the processor time of all workers for this work, in milliseconds. */
  async work(units: number): Promise<number> {
    const before = await this.#sumOverWorkers(readCpuSeconds);
    const [answer] = await this.#ask("work", { units }, 1);
    this.#units += units;
    return answer?.cpuMs ?? ((await this.#sumOverWorkers(readCpuSeconds)) - before) * 1000;
  }

  readMemoryMb(): Promise<number> {
    return this.#sumOverWorkers(async (pid) => (await readMemoryMb(pid)).pss);
  }

  /**
   * Kills and restarts all processes, and returns the longest time that a task took to load its state, in milliseconds.
   * Only for Trident.
   */
  async reload(): Promise<number> {
    const exited = once(this.#child, "exit");
    this.#kill();
    await exited;
    for (const prefix of ["request-", "answer-", "pid-"])
      for (const name of (await readTaskFiles(this.#folder, prefix)).keys()) await rm(join(this.#folder, name));
    this.#requests.clear();
    this.#child = this.#spawn();
    return Math.max(...(await this.#ask("load", null, this.#workers)).map(({ ms }) => ms));
  }

  /** Throws unless every key has its right value. */
  async check(owner: string): Promise<void> {
    const workload = this.#workload;
    const keys = workload.kind === "window" ? (this.#units - workload.length) / windowSlide + 1 : workload.keys;
    const wrong = findWrongTally(await this.#ask("check", { units: this.#units }, this.#workers), keys);
    if (wrong !== undefined) throw new Error(`${owner} has a wrong count: ${wrong}`);
  }

  readonly [Symbol.dispose] = (): void => {
    process.off("exit", this[Symbol.dispose]);
    this.#kill();
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  };

  #spawn(): ChildProcess {
    const program = join(this.#checkout, "bin", "storm-lab.mjs");
    const options = JSON.stringify({ ...this.#workload, folder: this.#folder });
    const args = ["local", "--workers", String(this.#workers), join(import.meta.dirname, "topology.ts"), options];
    const env = { ...process.env, STORM_LAB_HOME: join(this.#folder, "home") };
    // The child has its own process group, so that a signal reaches its workers, too.
    const child = spawn(process.execPath, [program, ...args], {
      env,
      detached: true,
      stdio: ["ignore", "ignore", "pipe"],
    });
    child.stderr.setEncoding("utf8").on("data", (text: string) => {
      this.#output = (this.#output + text).slice(-outputCharactersMax);
    });
    return child;
  }

  get #isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  #kill(): void {
    if (this.#isRunning) process.kill(-this.#child.pid!, "SIGKILL");
  }

  async #ask<Name extends keyof Requests>(
    name: Name,
    request: Requests[Name],
    tasks: number,
  ): Promise<Answers[Name][]> {
    const number = this.#requests.get(name) ?? 0;
    this.#requests.set(name, number + 1);
    writeWhole(join(this.#folder, `request-${name}-${number}`), JSON.stringify(request));
    const texts = await this.#waitForFiles(`answer-${name}-${number}-`, tasks);
    return texts.map((text) => JSON.parse(text) as Answers[Name]);
  }

  async #sumOverWorkers(read: (pid: number) => Promise<number>): Promise<number> {
    const pids = await this.#waitForFiles("pid-", this.#workers);
    return (await Promise.all(pids.map((pid) => read(Number(pid))))).reduce((sum, value) => sum + value, 0);
  }

  async #waitForFiles(prefix: string, count: number): Promise<string[]> {
    let texts: string[] = [];
    await waitUntil(`the files ${prefix}* of ${JSON.stringify(this.#workload)}`, async () => {
      if (!this.#isRunning) throw new Error(`${JSON.stringify(this.#workload)} has ended:\n${this.#output}`);
      texts = [...(await readTaskFiles(this.#folder, prefix)).values()];
      return texts.length === count;
    });
    return texts;
  }
}
