/** Implements `Processes` with Node's child processes and signals. */

import { type ChildProcess, type StdioOptions, spawn as spawnByNode } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import os from "node:os";
import type { Readable } from "node:stream";
import { BoundedQueue, isWindows } from "../../platform/base/index.ts";
import type { Child, ExitStatus, ParentChannel, Pipe, Processes, Signal, SpawnOptions } from "../runtime.ts";
import { selfProgram, spawnError } from "../spawn-error.ts";
import { frugalMalloc, lifelineVariable, oneArena, type RuntimeEnvironment } from "./environment.ts";
import { protectVariables } from "./launcher.ts";
import { type NamedPipes, openNamedPipes, openPipeReader, openPipeWriter } from "./named-pipes.ts";
import { readLines } from "./output-lines.ts";
import { RealPipe } from "./pipe.ts";
import { processInfo } from "./process-info.ts";
import { addNodeFlags, isSingleFile, privateInspectorFlag } from "./self-command.ts";
import { chooseSpawn } from "./windows/batch-files.ts";
import { handleWindowsExit, raiseOnWindows, signalOnWindows, stopFileEnvironment } from "./windows/signals.ts";

/** How long output is still read after a child exits. It is bounded because grandchildren can hold the pipe open. */
const lastOutputMs = 1000;
const messagesBeforeHandler = 10_000;

export interface ProcessesOptions {
  /** The command that starts this program again: the executable, then its first arguments. */
  readonly selfCommand: readonly string[];
  readonly environment: RuntimeEnvironment;
  readonly parent: ParentChannel | null;
}

export function createRealProcesses(options: ProcessesOptions): Processes {
  const handlers = new Map<Signal, () => void>();
  return {
    pid: process.pid,
    environment: options.environment.inherited,
    spawn: (spawnOptions) => spawn(options, spawnOptions),
    isAlive: (pid) => sendSignal(pid, 0),
    ...processInfo,
    signal: isWindows ? signalOnWindows : sendSignal,
    onSignal: (signal, handler) => {
      if (!handlers.has(signal)) process.on(signal, () => handlers.get(signal)?.());
      handlers.set(signal, handler);
    },
    parentChannel: () => options.parent,
    openStdio: () => new RealPipe(process.stdin, process.stdout),
  };
}

/** Sends a signal to this process. */
export function raiseSignal(signal: NodeJS.Signals): void {
  if (isWindows) raiseOnWindows(signal);
  else process.kill(process.pid, signal);
}

/** Children that must not outlive this process. They are killed when it exits normally. */
const dependants = new Set<ChildProcess>();
let killsDependants = false;

function killDependantsAtExit(): void {
  if (killsDependants) return;
  killsDependants = true;
  process.on("exit", () => {
    for (const child of dependants) child.kill("SIGKILL");
  });
}

async function spawn(options: ProcessesOptions, spawnOptions: SpawnOptions): Promise<Child> {
  const isSelf = spawnOptions.program === selfProgram;
  const [executable, ...prefix] = isSelf ? buildSelfCommand(options, spawnOptions) : [spawnOptions.program];
  if (executable === undefined) throw spawnError(spawnOptions.program, "ENOENT");
  const lifelineKind = spawnOptions.channel === true ? "channel" : "pipe";
  const lifeline = isSelf && spawnOptions.detached !== true ? lifelineKind : null;
  const malloc = spawnOptions.heap === "small" ? frugalMalloc : oneArena;
  const posixEnvironment = isSelf ? malloc : {};
  const env = {
    ...(isWindows ? stopFileEnvironment : posixEnvironment),
    ...(spawnOptions.inheritsEnv === false ? {} : options.environment.inherited),
    ...spawnOptions.env,
    ...(lifeline === null ? {} : { [lifelineVariable]: lifeline }),
  };
  const spawnProcess = isWindows ? await chooseSpawn(executable, env) : spawnByNode;
  const pipes = spawnOptions.output === "talk" ? await openNamedPipes() : null;
  let output: OutputTargets;
  try {
    output = openOutput(spawnOptions.output ?? "inherit", pipes);
  } catch (error) {
    throw spawnError(spawnOptions.program, getErrorCode(error), error);
  }
  // Other programs do not watch their parent, but they see end-of-file on stdin when this process exits.
  const talks = spawnOptions.output === "talk" || !(isSelf || spawnOptions.detached === true);
  const ownInput = talks ? "pipe" : "ignore";
  const input = spawnOptions.output === "terminal" ? "inherit" : ownInput;
  const stdio: StdioOptions = [
    spawnOptions.awaitsInput === true ? "pipe" : (pipes?.childInput ?? input),
    output.stdout,
    spawnOptions.pipesErrors ? "pipe" : output.stderr,
  ];
  if (spawnOptions.channel === true) stdio.push("ipc");
  else if (lifeline === "pipe") stdio.push("pipe");
  let child: ChildProcess;
  try {
    child = spawnProcess(executable, [...prefix, ...spawnOptions.args], {
      ...(spawnOptions.cwd === undefined ? {} : { cwd: spawnOptions.cwd }),
      env: isSelf && !isWindows && isSingleFile() ? protectVariables(env) : env,
      // Ctrl-C signals the whole process group. Put a `talk` child in its own group, so that it can be stopped
      // gracefully.
      detached: spawnOptions.detached === true || (spawnOptions.output === "talk" && spawnOptions.inSession !== true),
      serialization: "advanced",
      // A child of a daemon would open a console window.
      windowsHide: spawnOptions.output !== "terminal",
      stdio,
    });
    // Node throws some errors of the system at once, and emits the others.
    await once(child, "spawn");
  } catch (error) {
    if (pipes !== null) for (const descriptor of [pipes.input, pipes.output]) fs.closeSync(descriptor);
    throw spawnError(executable, getErrorCode(error), error);
  } finally {
    for (const descriptor of output.opened) fs.closeSync(descriptor);
  }
  if (spawnOptions.output === "talk" && child.pid !== undefined) lowerPriority(child.pid);
  // Errors from messaging or signalling an exited child are ignored. Its exit status is reported anyway.
  child.on("error", () => {});
  if (spawnOptions.detached !== true) keepWithParent(child);
  else child.unref();
  return new RealChild(child, spawnOptions, pipes);
}

/**
 * Lowers a child's scheduling priority slightly. Otherwise, each write to the child would wake it and often preempt
 * this process, while other children still wait for their responses. This works only if the child is in the same
 * session. Lowering it further slows the child more than it helps (docs/design/multilang.md).
 */
function lowerPriority(pid: number): void {
  try {
    os.setPriority(pid, Math.min(os.getPriority() + 2, os.constants.priority.PRIORITY_LOW));
  } catch {
    // The child has already exited.
  }
}

/**
 * Flags for a process that mostly waits: a young generation of 1 MiB, and one helper thread.
 * Unlike most flags, those of the heap's size leave cached bytecode valid; see v8-flags.ts.
 */
const smallHeapFlags = ["--max-semi-space-size=1", "--v8-pool-size=1"];

/**
 * Flags for a busy process: a young generation of half Node's default size. On a worker at full speed, this saved 40 MB
 * out of 140 MB, with no loss of throughput.
 */
const normalHeapFlags = ["--max-semi-space-size=8"];

/**
 * Flags for a process whose objects live too long for a normal young generation. In the simulator of `check`, they
 * saved about 10% of the CPU time, and cost 40 MB.
 */
const largeHeapFlags = ["--min-semi-space-size=32", "--max-semi-space-size=32"];

const heapFlags = { small: smallHeapFlags, normal: normalHeapFlags, large: largeHeapFlags };

function buildSelfCommand(
  { selfCommand }: ProcessesOptions,
  { heap = "normal", heapMbMax, inspectorPort }: SpawnOptions,
): string[] {
  const limit = heapMbMax === undefined ? [] : [`--max-old-space-size=${heapMbMax}`];
  const inspector = inspectorPort === undefined ? [] : [privateInspectorFlag, `--inspect-port=${inspectorPort}`];
  return addNodeFlags(selfCommand, [...heapFlags[heap], ...limit, ...inspector]);
}

function keepWithParent(child: ChildProcess): void {
  killDependantsAtExit();
  dependants.add(child);
  child.once("exit", () => dependants.delete(child));
}

interface OutputTargets {
  readonly stdout: "inherit" | "pipe" | number;
  readonly stderr: "inherit" | "pipe" | number;
  readonly opened: readonly number[];
}

function openOutput(output: NonNullable<SpawnOptions["output"]>, pipes: NamedPipes | null): OutputTargets {
  if (output === "terminal") return { stdout: "inherit", stderr: "inherit", opened: [] };
  if (pipes !== null)
    return { stdout: pipes.childOutput, stderr: "pipe", opened: [pipes.childInput, pipes.childOutput] };
  if (output === "talk") return { stdout: "pipe", stderr: "pipe", opened: [] };
  if (typeof output === "string") return { stdout: output, stderr: output, opened: [] };
  const stdout = fs.openSync(output.stdout, "a");
  try {
    const stderr = output.stderr === output.stdout ? stdout : fs.openSync(output.stderr, "a");
    return { stdout, stderr, opened: stderr === stdout ? [stdout] : [stdout, stderr] };
  } catch (error) {
    fs.closeSync(stdout);
    throw error;
  }
}

class RealChild implements Child {
  readonly pid: number;
  readonly exited: Promise<ExitStatus>;
  readonly pipe: Pipe | null;
  readonly #child: ChildProcess;
  readonly #early = new BoundedQueue<unknown>(messagesBeforeHandler);
  #onMessage: ((message: unknown) => void) | null = null;
  #onOutput: ((stream: "stdout" | "stderr", line: string) => void) | null = null;

  constructor(child: ChildProcess, spawnOptions: SpawnOptions, pipes: NamedPipes | null) {
    this.#child = child;
    this.pid = child.pid ?? 0;
    const { stderr } = child;
    const stdin = pipes === null ? child.stdin : openPipeWriter(pipes.output);
    const stdout = pipes === null ? child.stdout : openPipeReader(pipes.input);
    // Close the child's stdin when the child exits, as Node does for the pipes that it creates.
    if (pipes !== null) child.once("exit", () => stdin?.destroy());
    const exited = stderr === null ? waitForExit(child) : exitWithOutput(child, stdout);
    this.exited = isWindows ? exited.then((status) => handleWindowsExit(this.pid, status)) : exited;
    this.pipe =
      spawnOptions.output === "talk" && stdin !== null && stdout !== null ? new RealPipe(stdout, stdin) : null;
    child.on("message", (message) => {
      if (this.#onMessage !== null) this.#onMessage(message);
      else if (!this.#early.push(message)) child.disconnect();
    });
    if (spawnOptions.detached === true) child.channel?.unref();
    if (stdout !== null && this.pipe === null) readLines(stdout, (line) => this.#onOutput?.("stdout", line));
    if (stderr !== null) readLines(stderr, (line) => this.#onOutput?.("stderr", line));
  }

  signal(signal: Signal): void {
    // On Windows, signalling by pid is safe, because the pid is not reused until Node has seen the child exit.
    if (!isWindows) this.#child.kill(signal);
    else if (this.#child.exitCode === null && this.#child.signalCode === null) signalOnWindows(this.pid, signal);
  }

  send(message: unknown): void {
    if (this.#child.connected && typeof message !== "undefined") this.#child.send(message as object, () => {});
  }

  sendInput(text: string): void {
    // A write fails if the child has exited, which `exited` reports.
    this.#child.stdin?.on("error", () => {}).end(text);
  }

  onMessage(handler: (message: unknown) => void): void {
    this.#onMessage = handler;
    for (let early = this.#early.shift(); early !== undefined; early = this.#early.shift()) handler(early);
  }

  onOutput(handler: (stream: "stdout" | "stderr", line: string) => void): void {
    this.#onOutput = handler;
  }
}

function waitForExit(child: ChildProcess): Promise<ExitStatus> {
  return new Promise((resolve) => {
    child.once("exit", (code, signal) => resolve({ code, signal }));
  });
}

/** Resolves when the process has ended and its output has been read to the end. */
function exitWithOutput(child: ChildProcess, stdout: Readable | null): Promise<ExitStatus> {
  const waitForClose = (each: ChildProcess | Readable) => new Promise((resolve) => each.once("close", resolve));
  const isRead = Promise.all([waitForClose(child), stdout === null || waitForClose(stdout)]);
  return new Promise((resolve) => {
    child.once("exit", (code, signal) => {
      const timer = setTimeout(() => resolve({ code, signal }), lastOutputMs);
      void isRead.then(() => {
        clearTimeout(timer);
        resolve({ code, signal });
      });
    });
  });
}

/** Sends a signal, and returns whether the process exists. Signal 0 only tests for existence. */
function sendSignal(pid: number, signal: Signal | 0): boolean {
  try {
    process.kill(pid, signal);
    return true;
  } catch (error) {
    return getErrorCode(error) === "EPERM" && signal === 0;
  }
}

function getErrorCode(error: unknown): string {
  return error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : "EIO";
}
