/** Runs a spout written in any language as a subprocess. Source: ShellSpout of Storm 2.8. */

import type { ChildMessage, SpoutCommand } from "../../platform/wire/multilang/index.ts";
import {
  BaseRichSpout,
  type Conf,
  type SpoutOutputCollector,
  type TopologyContext,
  toSystemContext,
} from "../topology/index.ts";
import { loadShellSettings } from "./settings.ts";
import { createShellCommand, type ShellCommand, toShellComponent } from "./shell-command.ts";
import { ShellProcess } from "./shell-process.ts";

type Command = SpoutCommand["command"];

/**
 * Asks a process for tuples, and tells it which were acked or failed. Extend it like `ShellBolt`.
 *
 * @example
 * class Sentences extends ShellSpout {
 *   constructor() {
 *     super("python3", "sentences.py");
 *   }
 *   override declareOutputFields(declarer: OutputFieldsDeclarer) {
 *     return declarer.declare(["sentence"]);
 *   }
 * }
 */
export class ShellSpout extends BaseRichSpout {
  /** The command that starts the process. `setEnv` and `changeChildCWD` modify it. */
  command: ShellCommand;
  private collector!: SpoutOutputCollector;
  private process: ShellProcess | null = null;
  /**
   * The number of commands that await a `sync`. Only a count is kept, because Storm's JavaScript adapter responds in
   * any order.
   */
  private unanswered = 0;
  /** Whether the process responds to each kind of command. A missing entry means that this is not known yet. */
  private readonly repliesTo = new Map<Command, boolean>();
  /** A command that was sent alone to test whether the process responds to it. Other commands wait meanwhile. */
  private probe: Command | null = null;
  private held: (readonly [command: Command, id: unknown])[] = [];
  private isProbeOld = false;
  private pendingNext: PromiseWithResolvers<void> | null = null;

  /** Creates the spout. `command` is the program, followed by its arguments. */
  constructor(...command: readonly string[]) {
    super();
    this.command = createShellCommand(command);
  }

  /** The program and its script, as in Storm's `ShellComponent`. */
  get shellCommand(): readonly [string, string] | undefined {
    return toShellComponent(this.command);
  }

  /** Adds environment variables to those that the process inherits from the worker. */
  setEnv(env: Readonly<Record<string, string>>): this {
    this.command = { ...this.command, env };
    return this;
  }

  /** Sets whether the process runs in `resources`, which is the default, or in the worker's own folder. */
  changeChildCWD(inResources: boolean): this {
    this.command = { ...this.command, inResources };
    return this;
  }

  /** Starts the process of this task. */
  override async open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): Promise<void> {
    this.collector = collector;
    this.process = await ShellProcess.launch(this.command, toSystemContext(context), await loadShellSettings(conf), {
      emit: (message, stream, task) => this.emit(message, stream, task),
      reportError: (error) => collector.reportError(error),
      onMessage: (message) => this.onMessage(message),
      checkLiveness: () => this.checkLiveness(),
    });
  }

  /** Sends the command `activate` to the process. */
  override activate(): void {
    this.sendCommand("activate", "");
  }

  /** Sends the command `deactivate` to the process. */
  override deactivate(): void {
    this.sendCommand("deactivate", "");
  }

  /** Sends the command `next`, and waits for the responses to all commands so far. Storm waits after each command. */
  override nextTuple(): Promise<void> {
    this.pendingNext = Promise.withResolvers();
    this.sendCommand("next", "");
    this.process?.flush();
    return this.pendingNext.promise;
  }

  /** Sends the command `ack` with the message id to the process. */
  override ack(messageId: unknown): void {
    this.sendCommand("ack", messageId);
  }

  /** Sends the command `fail` with the message id to the process, which decides whether to replay. */
  override fail(messageId: unknown): void {
    this.sendCommand("fail", messageId);
  }

  /** Stops the process. */
  override async close(): Promise<void> {
    await this.process?.close();
  }

  private sendCommand(command: Command, id: unknown): void {
    if (this.probe !== null) {
      this.held.push([command, id]);
      return;
    }
    this.process?.send({ command, id } satisfies SpoutCommand);
    if (this.repliesTo.get(command) === false) return;
    // The inactivity timeout starts with the first outstanding command.
    if (this.unanswered++ === 0) this.process?.restartClock();
    if (this.needsProbe(command)) this.probe = command;
    this.isProbeOld = false;
  }

  /**
   * Storm's JavaScript adapter does not respond to `activate`, `ack` or `fail` unless the user implements them, which
   * hangs Apache Storm's worker. The first `activate` is therefore sent alone as a probe. If it gets no response within
   * a second, each other command is also probed once.
   */
  private needsProbe(command: Command): boolean {
    if (command === "next" || this.repliesTo.has(command)) return false;
    return command === "activate" || this.repliesTo.get("activate") === false;
  }

  private endProbe(responds: boolean): void {
    this.repliesTo.set(this.probe as Command, responds);
    this.probe = null;
    const { held } = this;
    this.held = [];
    for (const [command, id] of held) this.sendCommand(command, id);
    this.process?.flush();
  }

  private onMessage(message: ChildMessage): void {
    if (message.command !== "sync") return;
    if (this.unanswered > 0) this.unanswered--;
    if (this.probe !== null) this.endProbe(true);
    else if (this.unanswered === 0) this.onSync();
  }

  private emit({ tuple = [], id }: ChildMessage, stream: string, task: number): readonly number[] | null {
    const messageId = id ?? undefined;
    if (task === 0) return this.collector.emit(stream, tuple, messageId);
    this.collector.emitDirect(task, stream, tuple, messageId);
    return null;
  }

  private onSync(): void {
    this.pendingNext?.resolve();
    this.pendingNext = null;
  }

  private checkLiveness(): string | null {
    if (this.probe !== null && this.isProbeOld) {
      this.unanswered--;
      this.endProbe(false);
    }
    this.isProbeOld = this.probe !== null;
    return this.unanswered === 0 ? null : "its response to a command";
  }
}
