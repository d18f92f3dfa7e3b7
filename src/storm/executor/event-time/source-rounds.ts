/** Divides the output of a source into rounds: it gives each tuple its origin, and ends each round with a marker. */
import type { Random, Timer, Timers } from "../../../runtime/index.ts";
import type { Origin, PartitionStatus, Partitions, SourceFlow } from "../../topology/index.ts";
import { type FlowMessage, type SendMessage, TupleCounts } from "./messages.ts";

/** The shortest round without tuples. A local run ends only when no message has been sent for a moment. */
const quietRoundMsMin = 200;
/** A partition's limit if the topology sets none. It is about what a built-in spout keeps for all of them. */
const partitionPendingMax = 500_000;

/** A tracked message that the source will emit again if it fails. */
interface Unconfirmed {
  /** The round in which it was first emitted, or last seen in a window. */
  round: number;
  readonly partition: string;
}

export interface SourceOptions {
  readonly taskId: number;
  readonly componentId: string;
  /** Names the task as a partition. */
  readonly name: string;
  readonly roundMs: number;
  readonly pendingMax: number | null;
  readonly receivers: readonly number[];
  readonly random: Random;
  readonly send: SendMessage;
}

export class SourceRounds implements SourceFlow {
  partitions: Partitions | null = null;
  isAtLimit = false;
  isActive = false;
  /** Returns true if the task was prevented from emitting all that it has. It is called once in each round. */
  takeBacklog: () => boolean = () => true;
  isPaused: () => boolean = () => false;
  readonly run: number;
  readonly sent = new TupleCounts();
  #round = 1;
  #origin: Origin;
  readonly #options: SourceOptions;
  readonly #unconfirmed = new Map<unknown, Unconfirmed>();
  /** The number of unconfirmed messages by partition. */
  readonly #pending = new Map<string, number>();
  /** The partitions that each window's task waits for. */
  readonly #awaited = new Map<number, ReadonlySet<string>>();
  readonly #answers = new Map<number, readonly [requestId: number, round: number]>();
  readonly #prefixed = new Map<string, string>();
  #hasEmitted = false;
  #quietMs = 0;
  #timer: Timer | null = null;

  constructor(options: SourceOptions) {
    this.#options = options;
    this.run = 1 + options.random.below(2 ** 31 - 1);
    this.#origin = [this.run, this.#round, options.name, null];
  }

  describe(partitions: Partitions): void {
    this.partitions = partitions;
  }

  /** Returns true if `nextTuple` may be called. */
  mayRead(isAtLimit: boolean): boolean {
    this.isAtLimit = isAtLimit;
    if (!isAtLimit) return true;
    for (const ids of this.#awaited.values()) for (const id of ids) if (this.#hasRoom(id)) return true;
    return false;
  }

  isAwaited(partitionId: string): boolean {
    const id = this.#toId(partitionId);
    for (const ids of this.#awaited.values()) if (ids.has(id)) return this.#hasRoom(id);
    return false;
  }

  /** Handles a message from a window's task. */
  receive(message: FlowMessage, windowTask: number): void {
    if (message.kind === "lost" && this.#answers.get(windowTask)?.[0] !== message.requestId)
      this.#answers.set(windowTask, [message.requestId, this.#round]);
    if (message.kind !== "awaited") return;
    const own = new Set(this.#prefixed.values());
    this.#awaited.set(windowTask, new Set(message.ids.filter((id) => own.has(id))));
  }

  start(timers: Timers): void {
    this.#timer = timers.every(this.#options.roundMs, () => this.#endRound());
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** Returns the origin of the tuple that the task emits next. */
  createOrigin(messageId?: unknown): Origin {
    this.#hasEmitted = true;
    const place = this.partitions?.locate(messageId) ?? null;
    if (place === null) return this.#origin;
    const partition = this.#toId(place.partitionId);
    this.track(messageId, partition);
    return [this.run, this.#round, partition, place.position];
  }

  track(messageId: unknown, partition = this.#options.name): void {
    if (this.#unconfirmed.has(messageId)) return;
    this.#unconfirmed.set(messageId, { round: this.#round, partition });
    this.#pending.set(partition, (this.#pending.get(partition) ?? 0) + 1);
  }

  /** Called when a window has reset the message's timeout, which shows that the message has arrived. */
  onRenewed(messageId: unknown): void {
    const message = this.#unconfirmed.get(messageId);
    if (message !== undefined) message.round = this.#round;
  }

  onAcked(messageId: unknown): void {
    const message = this.#unconfirmed.get(messageId);
    if (message === undefined) return;
    this.#unconfirmed.delete(messageId);
    this.#pending.set(message.partition, (this.#pending.get(message.partition) ?? 1) - 1);
  }

  #hasRoom(id: string): boolean {
    return (this.#pending.get(id) ?? 0) < (this.#options.pendingMax ?? partitionPendingMax);
  }

  /** Two spouts may read the same partition. */
  #toId(partitionId: string): string {
    const known = this.#prefixed.get(partitionId);
    if (known !== undefined) return known;
    const id = `${this.#options.componentId} ${partitionId}`;
    this.#prefixed.set(partitionId, id);
    return id;
  }

  #endRound(): void {
    const { taskId, name, roundMs, receivers, send } = this.#options;
    this.#quietMs += roundMs;
    if (!this.#hasEmitted && this.#quietMs < quietRoundMsMin) return;
    this.#quietMs = 0;
    this.#hasEmitted = false;
    const round = this.#round++;
    this.#origin = [this.run, this.#round, name, null];
    let confirmedRound = round;
    for (const message of this.#unconfirmed.values()) confirmedRound = Math.min(confirmedRound, message.round - 1);
    const isActive = this.isActive && !this.isPaused();
    const partitions = this.#listPartitions(this.takeBacklog() || !isActive);
    const marker = {
      taskId,
      run: this.run,
      round,
      confirmedRound,
      isActive,
      partitions,
      answers: [...this.#answers.values()],
    };
    for (const task of receivers)
      send(task, { kind: "marker", marker, sent: this.sent.get(task), newestRound: round, lossRound: 0 });
  }

  #listPartitions(hasBacklog: boolean): PartitionStatus[] {
    const { name } = this.#options;
    if (this.partitions === null) return [[name, hasBacklog ? "backlog" : "read", name]];
    this.#prefixed.clear();
    for (const [id, count] of this.#pending) if (count === 0) this.#pending.delete(id);
    return this.partitions.list().map(([id, state, shown]) => [this.#toId(id), hasBacklog ? "backlog" : state, shown]);
  }
}
