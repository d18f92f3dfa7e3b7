/** Verifies a lab by acting as a student: runs commands, some in the background, and writes files. */

import { getTraits } from "../../../provision/index.ts";
import { buildShellArgv, decodeText, formatKillCommand, shellKind } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { type Child, type Runtime, stretchTimeout, withTimeout } from "../../runtime/index.ts";
import { applyEdit } from "./apply-edit.ts";
import { createCheckContext, type OpenCluster } from "./check-context.ts";
import { actionFailedError, actionTimeoutError } from "./errors.ts";
import type { Action, DeriveAction, EditAction, InstallAction, KillAction, Lab, StartAction } from "./lab.ts";
import { installFiles, readInstalledFiles, readLabFiles } from "./lab-files.ts";
import { movePorts } from "./lab-ports.ts";

export interface ActionContext {
  readonly runtime: Runtime;
  readonly lab: Lab;
  /** The student's folder. */
  readonly folder: string;
  /** Environment variables that tell the commands which cluster they use. */
  readonly env: Readonly<Record<string, string>>;
  /** The offset added to the lab's ports. */
  readonly portOffset: number;
  readonly open: OpenCluster;
  /** Called when a step needs a manual action. */
  readonly onManualStep: (what: Text) => void;
}

const readyMs = 60_000;
const endMs = 10_000;
const linesMax = 20;

/** Runs actions. Disposing stops all processes that it started. */
export class ActionRunner implements AsyncDisposable {
  readonly #context: ActionContext;
  readonly #running = new Map<string, RunningCommand>();
  readonly #baselines: ReadonlyMap<string, unknown>;

  constructor(context: ActionContext, baselines: ReadonlyMap<string, unknown> = new Map()) {
    this.#context = context;
    this.#baselines = baselines;
  }

  /** Throws SL-LAB-VERIFY if the action does not behave as the lab's author specified, or SL-LAB-VERIFY-TIMEOUT. */
  async run(action: Action): Promise<void> {
    const { runtime, folder } = this.#context;
    if (typeof action === "string" || "install" in action)
      await installFiles(runtime, await this.#readFiles(action), folder);
    else if ("start" in action) await this.#start(action);
    else if ("stop" in action) await this.#stop(action.stop);
    else if ("write" in action) await this.#write(action.write, action.text);
    else if ("edit" in action) await this.#edit(action);
    else if ("shell" in action) await this.#runInShell(action.shell);
    else if ("kill" in action) await this.#kill(action);
    else if ("derive" in action) await this.#derive(action);
    else if ("manual" in action) this.#context.onManualStep(action.manual);
    else await this.#finish(["storm-lab", ...action]);
  }

  /** Backs up the files that the actions would write. The returned function restores them, and removes new files. */
  async snapshot(actions: readonly Action[]): Promise<() => Promise<void>> {
    const { runtime, folder } = this.#context;
    const { fs } = runtime;
    const names = (await Promise.all(actions.map((action) => this.#listWritten(action)))).flat();
    const saved = new Map<string, Uint8Array | null>();
    for (const path of names.map((name) => `${folder}/${name}`))
      saved.set(path, (await fs.stat(path)) === null ? null : await fs.readFile(path));
    return async () => {
      for (const [path, bytes] of saved) await (bytes === null ? fs.remove(path) : fs.writeFile(path, bytes));
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#running.keys()].map((name) => this.#stop(name)));
  }

  async #listWritten(action: Action): Promise<string[]> {
    if (typeof action === "string" || "install" in action) return [...(await this.#readFiles(action)).keys()];
    if ("write" in action) return [this.#movePorts(action.write)];
    return "edit" in action ? [this.#movePorts(action.edit)] : [];
  }

  #readFiles(action: "starter" | "solution" | InstallAction): Promise<ReadonlyMap<string, Uint8Array>> {
    const { runtime, lab, portOffset } = this.#context;
    return typeof action === "string"
      ? readLabFiles(runtime, lab, action, portOffset)
      : readInstalledFiles(runtime, lab, action, portOffset);
  }

  async #write(name: string, text: string): Promise<void> {
    const { runtime, folder } = this.#context;
    const path = `${folder}/${this.#movePorts(name)}`;
    await runtime.fs.makeDirectory(path.slice(0, path.lastIndexOf("/")));
    await runtime.fs.writeFile(path, new TextEncoder().encode(this.#movePorts(text)));
  }

  async #edit(action: EditAction): Promise<void> {
    const { runtime, folder } = this.#context;
    const path = `${folder}/${this.#movePorts(action.edit)}`;
    const text = decodeText(await runtime.fs.readFile(path), path);
    await this.#write(action.edit, applyEdit(text, { ...action, from: this.#movePorts(action.from) }));
  }

  async #kill({ kill: findProcess }: KillAction): Promise<void> {
    const cluster = await this.#context.open();
    const found = await findProcess(cluster);
    if (found === null) throw actionFailedError(["kill"], ["there is no such process"]);
    const { node, pid } = found;
    if (getTraits(cluster.layout.spec).sharesMachine) await this.#runInShell(formatKillCommand(pid, { force: true }));
    else await this.run(["ssh", node, `kill -9 ${pid}`]);
  }

  async #derive({ derive }: DeriveAction): Promise<void> {
    const { lab, runtime, folder, open } = this.#context;
    const context = await createCheckContext(lab, { runtime, folder, baselines: this.#baselines }, open);
    for (const action of await derive(context)) await this.run(action);
  }

  #runInShell(line: string): Promise<void> {
    return this.#finish(shellKind === "windows" ? buildShellArgv(line, {}) : ["bash", "-c", line]);
  }

  async #finish(command: readonly string[]): Promise<void> {
    const { child, lines } = await this.#spawn(command);
    const { code } = await child.exited;
    if (code !== 0) throw actionFailedError(command, lines);
  }

  async #start({ start: command, name, ready }: StartAction): Promise<void> {
    if (this.#running.has(name)) await this.#stop(name);
    const isReady = Promise.withResolvers<true>();
    const typed = await this.#spawn(
      ["storm-lab", ...command],
      (line) => ready?.test(line) === true && isReady.resolve(true),
    );
    this.#running.set(name, typed);
    if (ready === undefined) return;
    const ended = typed.child.exited.then(() => false);
    const hasStarted = await this.#withTimeout(readyMs, Promise.race([isReady.promise, ended]));
    if (hasStarted === null) throw actionTimeoutError(["storm-lab", ...command], ready, typed.lines);
    if (!hasStarted) throw actionFailedError(["storm-lab", ...command], typed.lines);
  }

  async #stop(name: string): Promise<void> {
    const typed = this.#running.get(name);
    if (typed === undefined) throw actionFailedError(["stop", name], ["nothing of this name was started"]);
    this.#running.delete(name);
    typed.child.signal("SIGINT");
    const ended = typed.child.exited.then(() => true);
    if (await this.#withTimeout(endMs, ended)) return;
    typed.child.signal("SIGKILL");
    await ended;
  }

  async #spawn(
    [program = "", ...rawArgs]: readonly string[],
    onLine: (line: string) => void = () => {},
  ): Promise<RunningCommand> {
    const { runtime, folder, env } = this.#context;
    const args = rawArgs.map((arg) => this.#movePorts(arg));
    const options = { program, args, cwd: folder, env, output: "pipe" } as const;
    const child = await runtime.processes.spawn(options);
    const lines: string[] = [];
    child.onOutput((_stream, line) => {
      if (lines.push(line) > linesMax) lines.shift();
      onLine(line);
    });
    return { child, lines };
  }

  #movePorts(text: string): string {
    return movePorts(text, this.#context.lab, this.#context.portOffset);
  }

  /** Returns null on timeout. */
  #withTimeout(limitMs: number, promise: Promise<boolean>): Promise<boolean | null> {
    const { timers } = this.#context.runtime;
    return withTimeout(timers, stretchTimeout(timers, limitMs), promise, () => null);
  }
}

interface RunningCommand {
  readonly child: Child;
  /** The last lines of output. */
  readonly lines: readonly string[];
}
