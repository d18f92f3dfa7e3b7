/** The process table as one simulated process sees it: its children, signals and channels. */

import { BoundedQueue, must } from "../../platform/base/index.ts";
import type { Child, ExitStatus, ParentChannel, Pipe, Processes, Signal, SpawnOptions } from "../runtime.ts";
import { spawnError } from "../spawn-error.ts";
import type { Kernel } from "./kernel.ts";
import type { EndKind, OwnedResource, Program, SimulatedProcess } from "./process.ts";
import type { StartProcess } from "./process-plan.ts";
import { type Addresses, SimulatedSocket } from "./socket.ts";

/** The latency of a message, output line or exit notification between parent and child, in µs. */
const pipeUs = 50;
/** How long the start of a process takes, µs. */
const startUs = 20_000;
const messagesBeforeHandler = 10_000;

export class SimulatedProcesses implements Processes {
  readonly #kernel: Kernel;
  readonly #process: SimulatedProcess;
  readonly #start: StartProcess;
  readonly #channel: ParentChannel | null;
  readonly #pipe: SimulatedSocket | null;

  constructor(
    kernel: Kernel,
    process: SimulatedProcess,
    start: StartProcess,
    channel: ParentChannel | null,
    pipe: SimulatedSocket | null,
  ) {
    this.#kernel = kernel;
    this.#process = process;
    this.#start = start;
    this.#channel = channel;
    this.#pipe = pipe;
  }

  get pid(): number {
    return this.#process.pid;
  }

  get environment(): Readonly<Record<string, string>> {
    return this.#process.env;
  }

  spawn(options: SpawnOptions): Promise<Child> {
    const parent = this.#process;
    const kernel = this.#kernel;
    return new Promise((resolve, reject) => {
      if (!parent.beginCall()) return;
      const program = kernel.programs.get(options.program);
      if (program === undefined) {
        parent.dispatch(() => reject(spawnError(options.program, "ENOENT")));
        return;
      }
      kernel.scheduler.at(parent.nowUs + startUs, () => {
        if (!parent.alive) return;
        const child = new SimulatedChild(kernel, parent, this.#start, program, options);
        parent.dispatch(() => {
          child.pipe?.onOpen();
          resolve(child);
        });
      });
    });
  }

  isAlive(pid: number): boolean {
    return this.#process.beginCall() && this.#find(pid) !== undefined;
  }

  getIdentity(pid: number): string | null {
    if (!this.#process.beginCall()) return null;
    this.#process.acquireFile(`/proc/${pid}/stat`);
    // The simulated world never reuses a process id.
    return this.#find(pid) === undefined ? null : `simulated:${pid}`;
  }

  /** The simulator does not record start times. */
  getStartMs(): null {
    return null;
  }

  /** The simulator does not measure CPU time. */
  getCpuMs(): null {
    return null;
  }

  /** The simulated world does not measure memory. */
  getResidentBytes(): null {
    return null;
  }

  isPaused(pid: number): boolean {
    return this.#find(pid)?.stopped === true;
  }

  signal(pid: number, signal: Signal): boolean {
    if (!this.#process.beginCall()) return false;
    const target = this.#find(pid);
    if (target === undefined) return false;
    sendSignal(this.#kernel, target, signal);
    return true;
  }

  onSignal(signal: "SIGTERM" | "SIGINT", handler: () => void): void {
    if (this.#process.beginCall()) this.#process.signalHandlers.set(signal, handler);
  }

  parentChannel(): ParentChannel | null {
    return this.#channel;
  }

  openStdio(): Pipe {
    const pipe = must(this.#pipe, "a parent that talks over standard input and output");
    // The first bytes come in a later turn, when the process has set its handlers.
    pipe.onOpen();
    return pipe;
  }

  #find(pid: number): SimulatedProcess | undefined {
    const found = this.#kernel.processes.get(pid);
    return found?.host === this.#process.host ? found : undefined;
  }
}

function sendSignal(kernel: Kernel, target: SimulatedProcess, signal: Signal): void {
  const { scheduler } = kernel;
  const handler = target.signalHandlers.get(signal);
  if (signal === "SIGSTOP") target.stop();
  else if (signal === "SIGCONT") target.resume();
  else if (handler !== undefined && signal !== "SIGKILL") target.dispatch(handler);
  else scheduler.turnAt(scheduler.nowUs, () => target.end("kill", { code: null, signal }));
}

/** One end of a pipe of messages. Messages that come before the handler is set wait for it. */
class ChannelEnd implements ParentChannel {
  readonly #kernel: Kernel;
  readonly #process: SimulatedProcess;
  /** The other process's end. */
  other: ChannelEnd | null = null;
  readonly #early = new BoundedQueue<unknown>(messagesBeforeHandler);
  #handler: ((message: unknown) => void) | null = null;
  #closed = false;

  constructor(kernel: Kernel, process: SimulatedProcess) {
    this.#kernel = kernel;
    this.#process = process;
  }

  send(message: unknown): void {
    const { other } = this;
    if (!this.#process.beginCall() || this.#closed || other === null) return;
    const copy: unknown = structuredClone(message);
    this.#kernel.scheduler.at(this.#process.nowUs + pipeUs, () => other.receive(copy));
  }

  /** Receives a message from the other end. */
  receive(message: unknown): void {
    this.#process.dispatch(() => this.#deliver(message));
  }

  onMessage(handler: (message: unknown) => void): void {
    this.#handler = handler;
    for (let early = this.#early.shift(); early !== undefined; early = this.#early.shift()) handler(early);
  }

  /** Called when the other process has exited. */
  onClose(): void {
    this.#closed = true;
  }

  #deliver(message: unknown): void {
    if (this.#handler !== null) this.#handler(message);
    else if (!this.#early.push(message)) throw new Error(`${messagesBeforeHandler} messages came before onMessage`);
  }
}

/** Placeholder addresses for stdin and stdout, which are not a network connection. */
const noAddresses: Addresses = { localAddress: "", localPort: 0, remoteAddress: "", remotePort: 0 };

export class SimulatedChild implements Child, OwnedResource {
  readonly exited: Promise<ExitStatus>;
  pipe: SimulatedSocket | null = null;
  readonly #kernel: Kernel;
  readonly #parent: SimulatedProcess;
  readonly #process: SimulatedProcess;
  readonly #end: ChannelEnd | null;
  #childEnd: ChannelEnd | null = null;
  #onOutput: ((stream: "stdout" | "stderr", line: string) => void) | null = null;
  #resolveExit: (status: ExitStatus) => void = () => {};

  constructor(kernel: Kernel, parent: SimulatedProcess, start: StartProcess, program: Program, options: SpawnOptions) {
    this.#kernel = kernel;
    this.#parent = parent;
    this.#end = options.channel === true ? new ChannelEnd(kernel, parent) : null;
    this.exited = new Promise((resolve) => {
      this.#resolveExit = resolve;
    });
    this.#process = start({
      name: options.args[0] ?? options.program,
      host: parent.host,
      cwd: options.cwd ?? parent.cwd,
      parent,
      detached: options.detached ?? false,
      program,
      args: options.args,
      env: options.env ?? {},
      channel: (process) => this.#join(process),
      pipe: (process) => this.#connectPipe(process, options),
      output: (process, line) => this.#writeOutput(process, options, line),
    });
    parent.hold(this);
    this.#process.hold({ onOwnerEnd: () => this.#onChildEnd() });
  }

  get pid(): number {
    return this.#process.pid;
  }

  signal(signal: Signal): void {
    if (this.#parent.beginCall() && this.#process.alive) sendSignal(this.#kernel, this.#process, signal);
  }

  send(message: unknown): void {
    this.#end?.send(message);
  }

  onMessage(handler: (message: unknown) => void): void {
    this.#end?.onMessage(handler);
  }

  onOutput(handler: (stream: "stdout" | "stderr", line: string) => void): void {
    this.#onOutput = handler;
  }

  /** Called when the parent has exited. */
  onOwnerEnd(how: EndKind): void {
    this.#childEnd?.onClose();
    if (this.#process.detached || how === "power off") return;
    const { scheduler } = this.#kernel;
    scheduler.turnAt(scheduler.nowUs, () => this.#process.end("kill", { code: null, signal: "SIGKILL" }));
  }

  #join(process: SimulatedProcess): ParentChannel | null {
    if (this.#end === null) return null;
    this.#childEnd = new ChannelEnd(this.#kernel, process);
    this.#childEnd.other = this.#end;
    this.#end.other = this.#childEnd;
    return this.#childEnd;
  }

  #connectPipe(process: SimulatedProcess, { output }: SpawnOptions): SimulatedSocket | null {
    if (output !== "talk") return null;
    const { dialled, accepted } = SimulatedSocket.pair(this.#kernel, this.#parent, process, noAddresses);
    this.pipe = dialled;
    return accepted;
  }

  #onChildEnd(): void {
    const status = this.#process.status;
    if (status === null) return;
    this.#parent.release(this);
    const { scheduler } = this.#kernel;
    scheduler.at(scheduler.nowUs + pipeUs, () => this.#parent.dispatch(() => this.#resolveExit(status)));
  }

  #writeOutput(process: SimulatedProcess, options: SpawnOptions, line: string): void {
    const { output } = options;
    if (output === "pipe" || output === "talk") {
      const { scheduler } = this.#kernel;
      scheduler.at(scheduler.nowUs + pipeUs, () => this.#parent.dispatch(() => this.#onOutput?.("stderr", line)));
    } else if (typeof output === "object") process.host.disk.appendLine(output.stderr, line);
  }
}
