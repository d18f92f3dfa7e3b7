/** Runs a bolt written in any language as a subprocess. Source: ShellBolt of Storm 2.8. */

import type { Text } from "../../platform/i18n/index.ts";
import { type ChildMessage, heartbeatStream, type TupleMessage } from "../../platform/wire/multilang/index.ts";
import {
  BaseRichBolt,
  type Conf,
  isTick,
  type OutputCollector,
  type SystemContext,
  type TopologyContext,
  type Tuple,
  toSystemContext,
} from "../topology/index.ts";
import { wrongMessageError } from "./errors.ts";
import { PendingTuples } from "./pending-tuples.ts";
import { loadShellSettings } from "./settings.ts";
import { createShellCommand, type ShellCommand, toShellComponent } from "./shell-command.ts";
import { ShellProcess } from "./shell-process.ts";

/** A process that has read all its tuples and then sends nothing for this long is considered finished. */
const idleMs = 5000;

/**
 * Sends each tuple to a subprocess, and performs the emits, acks and fails that it requests. Extend it and declare what
 * the process emits, as in Storm.
 *
 * The process runs in the `resources` folder next to the topology's file, which is submitted with it. If the process
 * exits, hangs or violates the protocol, the worker restarts (SL-MULTILANG-…), and tuples that were not acked are
 * replayed.
 *
 * @example
 * class SplitSentence extends ShellBolt {
 *   constructor() {
 *     super("python3", "splitsentence.py");
 *   }
 *   override declareOutputFields(declarer: OutputFieldsDeclarer) {
 *     return declarer.declare(["word"]);
 *   }
 * }
 */
export class ShellBolt extends BaseRichBolt {
  /** The command that starts the process. `setEnv` and `changeChildCWD` modify it. */
  command: ShellCommand;
  private context!: SystemContext;
  private collector!: OutputCollector;
  private process: ShellProcess | null = null;
  private inputs!: PendingTuples;
  private lastId = 0;
  private isHeartbeatPending = false;
  /** True if another heartbeat must be sent after the pending one. */
  private needsHeartbeat = false;
  private heartbeatId = 0;
  /** A local run waits only for pending tuples whose id is greater than this. `unfinished` counts those tuples. */
  private finishedId = 0;
  private unfinished = 0;
  private hasTicks = false;
  /** True if a tuple or a message other than a sync was exchanged since the last sync. */
  private hasMoved = false;
  private movedMs = 0;

  /** Creates the bolt. `command` is the program, followed by its arguments. */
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
  override async prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): Promise<void> {
    this.context = toSystemContext(context);
    this.collector = collector;
    this.hasTicks = typeof conf["topology.tick.tuple.freq.secs"] === "number";
    this.inputs = new PendingTuples(() => this.sendHeartbeat());
    this.process = await ShellProcess.launch(this.command, this.context, await loadShellSettings(conf), {
      emit: (message, stream, task) => this.emit(message, stream, task),
      reportError: (error) => collector.reportError(error),
      onMessage: (message) => this.onMessage(message),
      checkLiveness: () => this.checkLiveness(),
    });
  }

  override execute(tuple: Tuple): void | Promise<void> {
    const process = this.process as ShellProcess;
    const id = String(++this.lastId);
    this.inputs.add(id, tuple);
    this.addUnfinished(1);
    this.hasMoved = true;
    process.send({
      id,
      comp: tuple.getSourceComponent(),
      stream: tuple.getSourceStreamId(),
      task: tuple.getSourceTask(),
      tuple: tuple.getValues(),
    } satisfies TupleMessage);
    if (isTick(tuple)) this.sendHeartbeat();
    return process.busy ?? this.inputs.whenNotFull ?? undefined;
  }

  /** Stops the process. */
  override async cleanup(): Promise<void> {
    await this.process?.close();
  }

  private onMessage(message: ChildMessage): void {
    if (message.command === "ack") this.collector.ack(this.takeInput(message));
    else if (message.command === "fail") this.collector.fail(this.takeInput(message));
    else if (message.command === "sync") this.onSync();
  }

  private emit(message: ChildMessage, stream: string, task: number): readonly number[] | null {
    const { tuple = [] } = message;
    this.hasMoved = true;
    const ids = message.anchors ?? [];
    // Fast path for the common case of a single anchor.
    let anchors: Tuple | Tuple[];
    if (typeof ids === "string") anchors = this.getAnchor(ids);
    else if (ids.length === 1) anchors = this.getAnchor(ids[0] as string);
    else anchors = ids.map((id) => this.getAnchor(id));
    if (task === 0) return this.collector.emit(stream, anchors, tuple);
    this.collector.emitDirect(task, stream, anchors, tuple);
    return null;
  }

  private getAnchor(id: string): Tuple {
    return (
      this.inputs.get(id) ??
      this.refuse({
        en: `anchored a tuple to ${id}, which is unknown or was already acked or failed`,
        zh: `将 tuple 锚定到了 ${id}，但该 tuple 不存在或已被 ack 或 fail`,
      })
    );
  }

  private takeInput({ command, id }: ChildMessage): Tuple {
    const key = String(id);
    const tuple =
      this.inputs.get(key) ??
      this.refuse({
        en: `sent ${command} for tuple ${key}, which is unknown or was already acked or failed`,
        zh: `对 tuple ${key} 发送了 ${command}，但该 tuple 不存在或已被 ack 或 fail`,
      });
    this.inputs.delete(key);
    this.hasMoved = true;
    if (Number(key) > this.finishedId) this.addUnfinished(-1);
    return tuple;
  }

  private refuse(what: Text): never {
    throw wrongMessageError((this.process as ShellProcess).name, what);
  }

  private checkLiveness(): string {
    if (!this.isHeartbeatPending) this.sendHeartbeat();
    return "a tuple";
  }

  /** Keeps at most one heartbeat outstanding, because more would only queue up behind the same tuples. */
  private sendHeartbeat(): void {
    this.needsHeartbeat = this.isHeartbeatPending;
    if (this.isHeartbeatPending) return;
    this.isHeartbeatPending = true;
    this.heartbeatId = ++this.lastId;
    this.process?.send({
      id: String(this.heartbeatId),
      comp: null,
      stream: heartbeatStream,
      task: -1,
      tuple: [],
    } satisfies TupleMessage);
  }

  private onSync(): void {
    this.isHeartbeatPending = false;
    if (this.heartbeatId === this.lastId) this.finishReadTuples();
    if (this.needsHeartbeat) this.sendHeartbeat();
    else this.inputs.hasRead();
  }

  /**
   * Called when the process has read all its tuples. It may never ack ticks or untracked tuples, and may buffer others
   * until a tick. A local run therefore stops waiting for them: immediately if the bolt has ticks, otherwise once the
   * process is idle.
   */
  private finishReadTuples(): void {
    const nowMs = this.context.runtime.clock.monotonicMs();
    if (this.hasMoved) this.movedMs = nowMs;
    this.hasMoved = false;
    if (!this.hasTicks && nowMs - this.movedMs < idleMs) return;
    this.finishedId = this.lastId;
    this.addUnfinished(-this.unfinished);
  }

  private addUnfinished(count: number): void {
    this.unfinished += count;
    this.context.unfinished += count;
  }
}
