/**
 * Runs a spout in response to the worker's commands. Each command ends with `sync`, after all messages that it caused.
 * A waiting `nextTuple` sends `sync` early, because Storm's executor reads no acks until then
 * (docs/design/multilang.md).
 */
import type { AsyncResource } from "node:async_hooks";
import { BoundedQueue, type StormLabError } from "../../../platform/base/index.ts";
import type { SpoutCommand } from "../../../platform/wire/multilang/index.ts";
import {
  ackAck,
  ackFail,
  openTaskScope,
  SpoutTask,
  StreamInfo,
  snapshotSpout,
  summarizeTask,
  type TaskMetrics,
  TaskTuple,
} from "../../executor/index.ts";
import { type IRichSpout, subprocessKeys } from "../../topology/index.ts";
import { type ChildOutputs, RootNumbers, toRootId } from "./child-outputs.ts";
import { type ChildTask, createOutputs, type TaskParts } from "./child-task.ts";
import { childTalkError } from "./errors.ts";
import { hasAckers } from "./handshake-plan.ts";

/** Above this many queued commands, reading pauses. The worker may send commands ahead of time. */
const commandsMax = 1024;
/** The id of the keep-alive tuple. The ids of real tuples are never negative. */
const keepAliveId = -1;

export class ChildSpout implements ChildTask {
  readonly outputs: ChildOutputs;
  readonly #parts: TaskParts;
  readonly #task: SpoutTask;
  readonly #scope: AsyncResource;
  readonly #commands = new BoundedQueue<SpoutCommand>(commandsMax);
  readonly #ackerStreams: Readonly<Record<"ack" | "fail", StreamInfo>>;
  readonly #hasAckers: boolean;
  #owesSync = false;
  #isInactive = false;
  #hasKeepAlive = false;

  constructor(parts: TaskParts<IRichSpout>) {
    const { component, context, environment, runtime } = parts;
    const { thisComponentId: componentId, thisTaskId } = context;
    this.#parts = parts;
    this.outputs = createOutputs(parts);
    // Without ackers, this process acks tuples itself. ShellSpout would send each ack in the middle of another command.
    this.#hasAckers = hasAckers(parts.plan);
    const numbers = new RootNumbers(runtime.random);
    this.#task = new SpoutTask(component, context, this.outputs, this.#hasAckers, numbers, environment);
    this.#task.settled = () => this.#sendSync();
    this.#scope = openTaskScope({ componentId, taskIds: [thisTaskId] });
    const createAckerStream = (streamId: string) => new StreamInfo(0, componentId, streamId, [], true);
    this.#ackerStreams = { ack: createAckerStream(ackAck), fail: createAckerStream(ackFail) };
  }

  get isBehind(): boolean {
    return this.#commands.size > 0;
  }

  open(): Promise<void> {
    return this.#task.open();
  }

  receive(message: unknown): void {
    this.#commands.push(message as SpoutCommand);
    if (this.#commands.full) this.#reportPressure(true);
    this.#parts.loop.wake();
  }

  step(): boolean {
    if (this.#task.awaiting) return this.#respondDuringNextTuple();
    if (this.#task.hasDeferred) this.#scope.runInAsyncScope(() => this.#task.reportDeferred({ calls: 0 }));
    if (this.#commands.size === 0) return false;
    const command = this.#takeCommand();
    this.#scope.runInAsyncScope(this.#handleCommand, this, command);
    if (!this.#task.awaiting) this.#sendSync();
    return true;
  }

  onTimer(): void {
    if (this.#task.awaiting) this.#sendSync();
  }

  metrics(): TaskMetrics {
    return summarizeTask(snapshotSpout(this.#task), this.#task.context.userMetrics());
  }

  close(): Promise<void> {
    return this.#task.close();
  }

  #takeCommand(): SpoutCommand {
    const command = this.#commands.shift() as SpoutCommand;
    this.#owesSync = true;
    if (this.#commands.size === commandsMax - 1) this.#reportPressure(false);
    return command;
  }

  /**
   * Handles a command while `nextTuple` is in progress. A `next` is merged into the running call. A `deactivate` waits
   * for the call to finish, because Storm would not read a later emit.
   */
  #respondDuringNextTuple(): boolean {
    const name = this.#commands.peek()?.command;
    if (this.#owesSync || (name !== "next" && name !== "ack" && name !== "fail")) return false;
    const command = this.#takeCommand();
    if (name === "next") return false;
    this.#handleCommand(command);
    this.#sendSync();
    return true;
  }

  #handleCommand({ command, id }: SpoutCommand): void {
    switch (command) {
      case "next":
        this.#task.nextTuple();
        return;
      case "ack":
      case "fail":
        if (id === keepAliveId) {
          this.#hasKeepAlive = false;
          this.#keepAlive();
          return;
        }
        if (!this.outputs.copies.settle(Number(id), command)) return;
        this.#task.receive(new TaskTuple(toRootId(Number(id)), this.#ackerStreams[command], 0, 0, null, 0, 0));
        return;
      case "activate":
        this.#isInactive = false;
        this.#task.activate();
        return;
      case "deactivate":
        this.#isInactive = true;
        this.#task.deactivate();
        this.#keepAlive();
        return;
      default:
        throw unknownCommandError(command);
    }
  }

  /**
   * Emits a dummy tuple so that Storm sends another ack. Storm reads a spout's output only after a command, and acks
   * are the only commands that an inactive spout receives.
   */
  #keepAlive(): void {
    const stream = this.#parts.plan.conf[subprocessKeys.inactiveStream];
    if (typeof stream !== "string" || !this.#hasAckers || !this.#isInactive || this.#hasKeepAlive) return;
    this.#hasKeepAlive = true;
    this.outputs.emitToNobody(stream, keepAliveId);
  }

  #sendSync(): void {
    if (!this.#owesSync) return;
    this.#owesSync = false;
    this.#parts.send({ command: "sync" });
  }

  #reportPressure(isFull: boolean): void {
    this.#parts.environment.listener.onPressure([this.#parts.handshakeContext.taskid], isFull);
  }
}

function unknownCommandError(command: unknown): StormLabError {
  return childTalkError({
    what: {
      en: `a spout received the command ${JSON.stringify(command)}`,
      zh: `spout 收到了命令 ${JSON.stringify(command)}`,
    },
    why: {
      en: "Storm's multilang protocol defines only next, ack, fail, activate and deactivate for spouts",
      zh: "Storm 的 multilang 协议里，spout 的命令只有 next、ack、fail、activate 和 deactivate",
    },
    hint: {
      en: "use ShellSpout to start a spout and ShellBolt to start a bolt",
      zh: "用 ShellSpout 启动 spout，用 ShellBolt 启动 bolt",
    },
  });
}
