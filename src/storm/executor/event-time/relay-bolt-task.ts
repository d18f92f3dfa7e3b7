/**
 * A bolt's task between a source and an event-time window. Its tuples inherit the origin of their input, and it passes
 * a marker on only when it can no longer emit for that round.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { isPromise, type MaybeAsync } from "../../../platform/base/index.ts";
import { noRun, type Origin } from "../../topology/index.ts";
import { BoltTask } from "../bolt-task.ts";
import { TaskTuple } from "../tuple.ts";
import { MarkerGate } from "./marker-gate.ts";
import type { MarkerMessage } from "./messages.ts";
import type { OriginOutputs } from "./origin-outputs.ts";
import type { TaskPaths } from "./task-paths.ts";

/** An input for which the bolt may still emit. */
interface OpenInput {
  readonly tuple: TaskTuple;
  readonly origin: Origin;
  isExecuting: boolean;
  /** When a marker first found it waiting for its ack. */
  heldSinceMs: number | null;
}

export class RelayBoltTask extends BoltTask {
  readonly #paths: TaskPaths;
  readonly #gate: MarkerGate;
  /** The origin of a tuple that does not come from a single input. */
  readonly #ownOrigin: Origin;
  readonly #open = new Set<OpenInput>();
  /** The origin of the input that is being executed, which an emit without anchors inherits. */
  #current: Origin | undefined;
  /** Takes the place of `#current` if executions overlap. */
  readonly #overlapping: AsyncLocalStorage<Origin | undefined> | null;

  constructor(paths: TaskPaths, ...base: ConstructorParameters<typeof BoltTask>) {
    super(...base);
    const { conf, kind } = paths.component;
    this.#paths = paths;
    this.#gate = new MarkerGate((sourceTask) => paths.listSenders(sourceTask).length);
    this.#ownOrigin = [noRun, 0, paths.name, null];
    const mayOverlap = kind === "rich-bolt" && conf["storm-lab.task.execute.max.in.flight"] !== 1;
    this.#overlapping = mayOverlap ? new AsyncLocalStorage() : null;
    (this.outputs as OriginOutputs).rule = {
      findOrigin: (anchors) => this.#findInherited(anchors) ?? this.#ownOrigin,
      onSent: ([run], targetTask) => this.#gate.getRun(run).sent.add(targetTask),
    };
  }

  override execute(tuple: TaskTuple): void {
    const message = this.#paths.readMessage(tuple);
    if (message === undefined) super.execute(tuple);
    else if (message.kind === "marker") this.#relay(message, tuple.sourceTask);
  }

  override failTuple(tuple: TaskTuple): void {
    if (tuple.origin !== undefined) this.#gate.noteFailure(tuple.origin);
    super.failTuple(tuple);
  }

  protected override call(tuple: TaskTuple): MaybeAsync {
    const { origin } = tuple;
    if (origin === undefined) return super.call(tuple);
    this.#gate.addTuple(origin, tuple.sourceTask);
    this.#current = origin;
    const returned =
      this.#overlapping === null ? super.call(tuple) : this.#overlapping.run(origin, () => super.call(tuple));
    if (returned === undefined || !isPromise(returned)) {
      this.#current = undefined;
      if (this.#isHeld(tuple)) this.#open.add({ tuple, origin, isExecuting: false, heldSinceMs: null });
      return undefined;
    }
    const input: OpenInput = { tuple, origin, isExecuting: true, heldSinceMs: null };
    this.#open.add(input);
    return returned.then(() => {
      this.#current = undefined;
      input.isExecuting = false;
      if (!this.#isHeld(tuple)) this.#open.delete(input);
    });
  }

  #findInherited(anchors: TaskTuple | readonly TaskTuple[] | null): Origin | undefined {
    if (anchors instanceof TaskTuple) return anchors.origin;
    if (anchors !== null && anchors.length > 0) return anchors.length === 1 ? anchors[0]?.origin : undefined;
    return this.#overlapping === null ? this.#current : this.#overlapping.getStore();
  }

  /**
   * A bolt need not ack an untracked tuple, so only a subprocess is known to hold one. A stateful bolt takes a tuple's
   * edge when it is done, and acks that later.
   */
  #isHeld({ settled, root, edgeHi, edgeLo }: TaskTuple): boolean {
    return !settled && (root === null ? this.context.unfinished > 0 : edgeHi !== 0 || edgeLo !== 0);
  }

  #relay(message: MarkerMessage, senderTask: number): void {
    const marker = this.#gate.addMarker(message, senderTask, this.#findOpenRound(message.marker.run));
    if (marker === undefined) return;
    const { sent, newestRound, lossRound } = this.#gate.getRun(marker.run);
    for (const task of this.#paths.listReceivers(marker.taskId))
      this.#paths.send(task, { kind: "marker", marker, sent: sent.get(task), newestRound, lossRound });
  }

  /** An input that is not acked within the message timeout counts as lost. */
  #findOpenRound(run: number): number {
    const nowMs = this.environment.nowMs();
    const timeoutMs = 1000 * Number(this.context.conf["topology.message.timeout.secs"]);
    let openRound = Number.POSITIVE_INFINITY;
    for (const input of this.#open) {
      if (!input.isExecuting) input.heldSinceMs ??= nowMs;
      const isLost = nowMs - (input.heldSinceMs ?? nowMs) > timeoutMs;
      const isOpen = input.isExecuting || this.#isHeld(input.tuple);
      if (isOpen && isLost) this.#gate.noteFailure(input.origin);
      if (!isOpen || isLost) this.#open.delete(input);
      else if (input.origin[0] === run) openRound = Math.min(openRound, input.origin[1]);
    }
    return openRound;
  }
}
