/**
 * Runs real processes in tests: it starts one, waits for a line, kills it by its id, reads its output,
 * and checks how it has ended.
 */

import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "../../src/platform/base/paths.ts";
import type { Signal } from "../../src/runtime/index.ts";
import { isWindows } from "./systems.ts";
import { timeouts } from "./timeouts.ts";
import { withDeadline } from "./waiting.ts";

export interface ProcessOptions {
  readonly cwd?: string;
  /** Added to this process's own variables. `undefined` removes one. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Written to the standard input, which is then closed. Without it, standard input is empty. */
  readonly input?: string;
  /** Whether standard input stays open for `typeLine`. Default: false. */
  readonly isInteractive?: boolean;
  /** Whether the process gets a session of its own, and so its own share of a busy processor. Default: false. */
  readonly detached?: boolean;
}

export interface Ended {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** The maximum output of one process. More is an error. */
const outputLimit = 64 * 1024 * 1024;

/** The Runtime, which is needed to send signals on Windows. Other systems skip it, because it loads a hundred files. */
const windowsRuntime = isWindows ? await import("../../src/runtime/index.ts") : undefined;

export const repositoryRoot = join(import.meta.dirname, "..", "..");

/**
 * Use it as `await using child = startProcess(…)`.
 * The process is killed and gone at the end, whatever happens in the test.
 */
export function startProcess(program: string, args: readonly string[], options: ProcessOptions = {}): RunningProcess {
  return new RunningProcess(program, args, options);
}

/**
 * Returns the command line for storm-lab: this checkout's launcher with the Node of the tests, or the file that
 * STORM_LAB_PROGRAM names.
 */
export function getStormLabCommand(): [string, ...string[]] {
  const { STORM_LAB_PROGRAM: program = "" } = process.env;
  return program === "" ? [process.execPath, join(repositoryRoot, "bin", "storm-lab.mjs")] : [program];
}

export function startStormLab(args: readonly string[], options: ProcessOptions = {}): RunningProcess {
  const [program, ...first] = getStormLabCommand();
  return startProcess(program, [...first, ...args], options);
}

export class RunningProcess implements AsyncDisposable {
  readonly pid: number;
  /** Resolves when the process has exited and all its output has been read. */
  readonly ended: Promise<Ended>;
  readonly #child: ChildProcess;
  readonly #title: string;
  #stdout = "";
  #stderr = "";
  readonly #onOutput = new Set<() => void>();

  constructor(program: string, args: readonly string[], options: ProcessOptions) {
    this.#title = [program, ...args].join(" ");
    this.#child = spawn(program, args, {
      cwd: options.cwd,
      detached: options.detached,
      env: buildEnvironment(options.env ?? {}),
      stdio: [options.input === undefined && options.isInteractive !== true ? "ignore" : "pipe", "pipe", "pipe"],
    });
    this.#collect("stdout");
    this.#collect("stderr");
    this.ended = once(this.#child, "close").then(([code, signal]) => ({ code, signal }) as Ended);
    this.ended.catch(() => {});
    if (options.isInteractive !== true) this.#child.stdin?.end(options.input);
    this.pid = this.#child.pid ?? 0;
  }

  typeLine(line: string): void {
    this.#child.stdin?.write(`${line}\n`);
  }

  get stdout(): string {
    return this.#stdout;
  }

  get stderr(): string {
    return this.#stderr;
  }

  /**
   * Resolves with the first matching line of stdout or stderr, even if it was printed before the call. Rejects after
   * `silentMs` without any output.
   */
  async waitForLine(pattern: RegExp, silentMs: number): Promise<RegExpExecArray> {
    const { promise, resolve, reject } = Promise.withResolvers<RegExpExecArray>();
    const fail = (why: string) =>
      reject(new Error(`${why} ${pattern} from ${this.#title}\n${this.#formatTranscript()}`));
    const silence = setTimeout(() => fail(`nothing came for ${silentMs} ms while this was awaited:`), silentMs);
    const check = (): void => {
      silence.refresh();
      const match = this.#match(pattern);
      if (match !== null) resolve(match);
    };
    this.#onOutput.add(check);
    this.ended.then(() => fail("it ended without this line:"), reject);
    check();
    try {
      return await promise;
    } finally {
      clearTimeout(silence);
      this.#onOutput.delete(check);
    }
  }

  /** Waits for the process to exit, and returns its exit status. Rejects on timeout. */
  async exit(timeoutMs: number): Promise<Ended> {
    return withDeadline(this.ended, timeoutMs, `the end of ${this.#title}\n${this.#formatTranscript()}`);
  }

  async assertExit(code: number, timeoutMs: number): Promise<void> {
    const ended = await this.exit(timeoutMs);
    assert.deepEqual(ended, { code, signal: null }, `${this.#title}\n${this.#formatTranscript()}`);
  }

  /** Sends a signal to this process only. On Windows, it uses storm-lab's signal emulation. */
  signal(signal: NodeJS.Signals): void {
    const isRunning = this.#child.exitCode === null && this.#child.signalCode === null;
    if (windowsRuntime === undefined) this.#child.kill(signal);
    else if (isRunning)
      windowsRuntime
        .createRealRuntime({ name: "test", self: { command: [] } })
        .processes.signal(this.pid, signal as Signal);
  }

  async kill(): Promise<Ended> {
    this.#child.kill("SIGKILL");
    return withDeadline(this.ended, timeouts.response, `the killed ${this.#title}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#child.pid !== undefined) await this.kill();
  }

  #collect(stream: "stdout" | "stderr"): void {
    const source = this.#child[stream];
    source?.setEncoding("utf8");
    source?.on("data", (text: string) => {
      if (stream === "stdout") this.#stdout += text;
      else this.#stderr += text;
      assert.ok(this.#stdout.length + this.#stderr.length <= outputLimit, `${this.#title} says too much`);
      for (const look of this.#onOutput) look();
    });
  }

  #match(pattern: RegExp): RegExpExecArray | null {
    for (const line of `${this.#stdout}\n${this.#stderr}`.split("\n")) {
      const match = new RegExp(pattern.source, pattern.flags.replace("g", "")).exec(line);
      if (match !== null) return match;
    }
    return null;
  }

  #formatTranscript(): string {
    return `--- stdout\n${this.#stdout}\n--- stderr\n${this.#stderr}`;
  }
}

/** The test runner's own variables are removed, because a program under test must not report to it. */
function buildEnvironment(changes: Readonly<Record<string, string | undefined>>): NodeJS.ProcessEnv {
  const env: NodeJS.ProcessEnv = { ...process.env, ...changes };
  delete env.NODE_TEST_CONTEXT;
  for (const [name, value] of Object.entries(changes)) if (value === undefined) delete env[name];
  return env;
}

/** Returns the output of a command that must succeed. */
export async function waitForOutput(started: RunningProcess, timeoutMs: number): Promise<string> {
  await using command = started;
  await command.assertExit(0, timeoutMs);
  return command.stdout;
}
