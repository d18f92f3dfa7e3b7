/**
 * Limits the pending tuples of a spout's task by the rule of pace.ts, so that none times out in a queue.
 *
 * It measures in rounds. A round begins with N tuples in flight, and ends after N acks or fails. A quick round at least
 * doubles the limit, and a slow one at least halves it. So no round takes much more than twice the target.
 *
 * A bolt may also hold its tuples until it has enough of them, or until its timer fires. A low limit would starve it.
 * So the limit rises, too, when no ack comes for longer than a slow or late sink would explain.
 */
import type { Clock } from "../../runtime/index.ts";
import { type Conf, isWindowed, type SystemContext, stateKeys } from "../../storm/topology/index.ts";
import { computeFirstSize, fitSize, getMessageTimeoutMs, halveSize } from "./pace.ts";

/** True in the conf of a spout's `open` means that its caller decides how much is in flight. */
export const pacedByCallerKey = "storm-lab.spout.paced.by.caller";

/** A round should take this share of the timeout. */
const targetShare = 1 / 4;
/** After this share of the timeout without an ack, a bolt is taken to hold its tuples. */
const silenceShare = 2 / 3;
/** The limit then doubles at intervals of this share of the timeout. */
const doublingShare = 1 / 30;
const growthMax = 16;
/** Rounds are long if acks wait for a checkpoint or a tick. So the first limit is higher: 500 by default. */
const periodicSinkRecordMs = 60;
/** This many tuples share one reading of the clock, which is slow on some virtual machines. */
const emitsPerReading = 16;

interface Round {
  readonly startMs: number;
  readonly size: number;
  firstAckMs?: number;
  acked: number;
  failed: number;
}

/** Returns null if the user has set a limit, nothing times out, or a window needs all tuples of its time. */
export function createInFlightLimit(conf: Conf, context: SystemContext): InFlightLimit | null {
  const timeoutMs = getMessageTimeoutMs(conf);
  if (conf["topology.max.spout.pending"] != null || conf[pacedByCallerKey] === true) return null;
  const confs = [conf, ...listDownstreamConfs(context)];
  if (!Number.isFinite(timeoutMs) || confs.some(isWindowed)) return null;
  const isPeriodic = confs.some(
    (each) => each[stateKeys.kind] === "keyed" || each["topology.tick.tuple.freq.secs"] != null,
  );
  const tasks = context.getComponentTasks(context.thisComponentId).length;
  const first = computeFirstSize(timeoutMs / tasks, isPeriodic ? periodicSinkRecordMs : undefined);
  return new InFlightLimit(context.runtime.clock, timeoutMs, first);
}

export class InFlightLimit {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #first: number;
  readonly #floorMin: number;
  #limit: number;
  /** No slow round leads below it. It is above the first limit if a bolt holds its tuples. */
  #floor: number;
  /** The last floor near which a whole round was acked in time. A timeout leads back to it, and halves it. */
  #provenFloor: number;
  #floorLoweredMs = Number.NEGATIVE_INFINITY;
  #hasTimedOutSinceAck = false;
  /** True if the last round has shown a bolt that holds its tuples, rather than a slow or late one. */
  #isHeld = false;
  #lastRound = { acked: 0, tookMs: 0 };
  #emits = 0;
  #lastReadingMs = 0;
  /** The most that the next round multiplies the limit by. It recovers slowly after a failure. */
  #growth = growthMax;
  #inFlight = 0;
  #round: Round | null = null;
  /** When the limit doubles, unless an ack comes. Null means that the spout has not waited since the last ack. */
  #doublingDueMs: number | null = null;

  constructor(clock: Clock, timeoutMs: number, first: number) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
    this.#first = first;
    this.#floorMin = Math.min(first, computeFirstSize(timeoutMs));
    this.#provenFloor = this.#floorMin;
    this.#limit = first;
    this.#floor = first;
  }

  /** Returns true if a tuple may be emitted now. */
  hasRoom(): boolean {
    if (this.#inFlight < this.#limit) return true;
    const nowMs = this.#readClock();
    const maySinkBeBusy = !this.#isHeld || this.#limit > this.#floor;
    this.#doublingDueMs ??= nowMs + this.#timeoutMs * (maySinkBeBusy ? silenceShare : targetShare);
    this.#round ??= this.#beginRound();
    if (nowMs < this.#doublingDueMs) return false;
    // Tuples that have timed out may still fill the queues, which explains any silence.
    if (this.#hasTimedOutSinceAck && this.#inFlight >= this.#floor) return false;
    this.#doublingDueMs = nowMs + this.#timeoutMs * doublingShare;
    this.#limit = 2 * this.#inFlight;
    if (!this.#hasTimedOutSinceAck) this.#floor = Math.max(this.#floor, this.#limit);
    return true;
  }

  /** Returns the time to pass to `onFail`. It may be that of a slightly earlier tuple. */
  onEmit(): number {
    return this.#inFlight++ === 0 || ++this.#emits % emitsPerReading === 0 ? this.#readClock() : this.#lastReadingMs;
  }

  onAck(): void {
    this.#hasTimedOutSinceAck = false;
    this.#doublingDueMs = null;
    if (this.#round !== null && this.#round.acked++ === 0) this.#round.firstAckMs = this.#readClock();
    this.#settle();
  }

  /** Tuples often fail together, so only the first failure of a round counts. */
  onFail(emittedMs: number): void {
    const nowMs = this.#readClock();
    // Storm does not tell a spout why a tuple has failed.
    if (nowMs - emittedMs >= this.#timeoutMs) this.#onTimeout(nowMs);
    else this.#floor = Math.min(this.#floor, Math.max(this.#provenFloor, this.#first));
    this.#doublingDueMs = null;
    this.#growth = 1;
    this.#round ??= this.#beginRound();
    if (this.#round.failed++ === 0) this.#limit = halveSize(Math.min(this.#limit, this.#inFlight));
    this.#settle();
  }

  #onTimeout(nowMs: number): void {
    this.#hasTimedOutSinceAck = true;
    // Tuples that were emitted before the floor was lowered say nothing about the new one.
    if (nowMs - this.#floorLoweredMs < this.#timeoutMs) return;
    this.#floorLoweredMs = nowMs;
    this.#floor = this.#provenFloor;
    this.#provenFloor = Math.max(this.#floorMin, halveSize(this.#floor));
  }

  #readClock(): number {
    this.#lastReadingMs = Math.floor(this.#clock.monotonicMs());
    return this.#lastReadingMs;
  }

  #beginRound(): Round {
    return { startMs: this.#clock.monotonicMs(), size: this.#inFlight, acked: 0, failed: 0 };
  }

  #settle(): void {
    this.#inFlight--;
    const round = this.#round;
    if (round === null || round.acked + round.failed < round.size) return;
    const { acked, failed, startMs, firstAckMs = startMs } = round;
    const nowMs = this.#clock.monotonicMs();
    const tookMs = nowMs - startMs;
    const wasAckedAtOnce = nowMs - firstAckMs < this.#timeoutMs * doublingShare;
    // A slow bulk write acks at once, too. Unlike a timer, it is quicker with fewer tuples, so a smaller round tells.
    const isAsSlowWithFewer = acked < 0.7 * this.#lastRound.acked && tookMs > 0.9 * this.#lastRound.tookMs;
    this.#isHeld = wasAckedAtOnce && (this.#floor > this.#floorMin || (failed === 0 && isAsSlowWithFewer));
    this.#lastRound = { acked, tookMs };
    const floor = wasAckedAtOnce && !this.#isHeld ? 1 : this.#floor;
    if (failed === 0 && tookMs < this.#timeoutMs && 2 * acked >= this.#floor) this.#provenFloor = this.#floor;
    const targetMs = this.#timeoutMs * targetShare;
    const fitting = fitSize(acked, tookMs, targetMs, this.#growth);
    this.#growth = Math.min(growthMax, this.#growth + 1);
    const size = tookMs < targetMs ? Math.max(fitting, 2 * acked) : Math.min(fitting, halveSize(acked));
    // A sink may refuse even as few tuples as the floor, so a quick round does not lead back to it.
    this.#limit = Math.max(size, tookMs < targetMs ? this.#limit : floor);
    // Full queues may keep the spout below its limit. A sink that slows down must be noticed then, too.
    this.#round = this.#inFlight > this.#floor ? this.#beginRound() : null;
  }
}

function listDownstreamConfs({ components, thisComponentId }: SystemContext): Conf[] {
  const reached = new Set([thisComponentId]);
  for (const from of reached)
    for (const { id, inputs } of components)
      if (inputs.some(({ componentId }) => componentId === from)) reached.add(id);
  return components.filter(({ id }) => reached.has(id)).map(({ conf }) => conf);
}
