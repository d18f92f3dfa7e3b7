/**
 * Adapts the maximum number of pending tuples of a spout task (see pace.ts), so that no tuple times out in a queue.
 *
 * Throughput is measured in rounds. A round begins with N tuples in flight, and ends after N acks or fails. A fast
 * round at least doubles the limit, and a slow round at least halves it, so no round takes much more than twice the
 * target time.
 *
 * A low limit would starve a bolt that buffers tuples until it has enough or until its timer fires. The limit therefore
 * also rises when acks stop although no bolt is busy.
 */
import type { Clock } from "../runtime/index.ts";
import {
  type Conf,
  findReachable,
  isWindowed,
  readMessageTimeoutMs,
  receivesTicks,
  type SystemContext,
  stateKeys,
} from "../storm/topology/index.ts";
import { computeFirstSize, fitSize, halveSize } from "./pace.ts";

/** A conf key for a spout's `open`. If true, the spout's caller limits the tuples in flight. */
export const pacedByCallerKey = "storm-lab.spout.paced.by.caller";

/** The target duration of a round, as a fraction of the message timeout. */
const targetShare = 1 / 4;
/** After this fraction of the timeout without an ack, a bolt is assumed to be buffering tuples. */
const silenceShare = 2 / 3;
/** While a bolt buffers tuples, the limit doubles at this interval, as a fraction of the timeout. */
const doublingShare = 1 / 30;
const growthMax = 16;
/**
 * The assumed time per record if acks wait for a checkpoint or a tick. With the default message timeout, it gives an
 * initial limit of 500 tuples.
 */
const periodicSinkRecordMs = 60;
/** The clock is read only once per this many tuples, because reading it is slow on some virtual machines. */
const emitsPerReading = 16;

interface Round {
  readonly startMs: number;
  readonly size: number;
  firstAckMs?: number;
  acked: number;
  failed: number;
}

/**
 * Creates the limit, or returns null if the user has set one, timeouts are off, or a window keeps its tuples pending.
 * In any case the task waits for slow bolts, because no limit can foresee that a sink will slow down or pause.
 */
export function createInFlightLimit(conf: Conf, context: SystemContext): InFlightLimit | null {
  context.waitsForSlowBolts = true;
  const timeoutMs = readMessageTimeoutMs(conf);
  if (conf["topology.max.spout.pending"] != null || conf[pacedByCallerKey] === true) return null;
  const confs = [conf, ...listDownstreamConfs(context)];
  if (!Number.isFinite(timeoutMs) || confs.some(isWindowed)) return null;
  const isPeriodic = confs.some((each) => each[stateKeys.kind] === "keyed" || receivesTicks(each));
  const tasks = context.getComponentTasks(context.thisComponentId).length;
  const first = computeFirstSize(timeoutMs / tasks, isPeriodic ? periodicSinkRecordMs : undefined);
  return new InFlightLimit(context.runtime.clock, timeoutMs, first, () => context.isHeldUp());
}

export class InFlightLimit {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #first: number;
  readonly #floorMin: number;
  readonly #isHeldUp: () => boolean;
  #limit: number;
  /** The minimum to which a slow round can lower the limit. It exceeds the initial limit if a bolt buffers tuples. */
  #floor: number;
  /**
   * The last value of `#floor` at which a whole round was acked in time. After a timeout, `#floor` falls back to this
   * value, and this value is halved.
   */
  #provenFloor: number;
  #floorLoweredMs = Number.NEGATIVE_INFINITY;
  #hasTimedOutSinceAck = false;
  /** Whether the last round indicated a bolt that buffers tuples, rather than a slow bolt. */
  #isHeld = false;
  #lastRound = { acked: 0, tookMs: 0 };
  #emits = 0;
  #lastReadingMs = 0;
  /** The maximum factor by which the next round can raise the limit. It recovers slowly after a failure. */
  #growth = growthMax;
  #inFlight = 0;
  #round: Round | null = null;
  /** The time at which the limit doubles unless an ack arrives. Null if the spout has not waited since the last ack. */
  #doublingDueMs: number | null = null;

  constructor(clock: Clock, timeoutMs: number, first: number, isHeldUp: () => boolean) {
    this.#isHeldUp = isHeldUp;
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
    // A bolt that is paused or behind needs no more tuples, so only silence at idle bolts counts.
    if (this.#isHeldUp()) this.#doublingDueMs = null;
    const maySinkBeBusy = !this.#isHeld || this.#limit > this.#floor;
    this.#doublingDueMs ??= nowMs + this.#timeoutMs * (maySinkBeBusy ? silenceShare : targetShare);
    this.#round ??= this.#beginRound();
    if (nowMs < this.#doublingDueMs) return false;
    // Timed-out tuples may still fill the queues, so missing acks do not indicate a buffering bolt.
    if (this.#hasTimedOutSinceAck && this.#inFlight >= this.#floor) return false;
    this.#doublingDueMs = nowMs + this.#timeoutMs * doublingShare;
    this.#limit = 2 * this.#inFlight;
    if (!this.#hasTimedOutSinceAck) this.#floor = Math.max(this.#floor, this.#limit);
    return true;
  }

  /** Records an emit, and returns its approximate time, to be passed to `onFail`. */
  onEmit(): number {
    return this.#inFlight++ === 0 || ++this.#emits % emitsPerReading === 0 ? this.#readClock() : this.#lastReadingMs;
  }

  onAck(): void {
    this.#hasTimedOutSinceAck = false;
    this.#doublingDueMs = null;
    if (this.#round !== null && this.#round.acked++ === 0) this.#round.firstAckMs = this.#readClock();
    this.#settle();
  }

  /** Records a failed tuple. Only a round's first failure halves the limit, because tuples often fail together. */
  onFail(emittedMs: number): void {
    const nowMs = this.#readClock();
    // Infer a timeout from the tuple's age, because Storm does not tell a spout why a tuple failed.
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
    // Ignore timeouts of tuples that were emitted before the floor was lowered.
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
    // If fewer tuples took just as long, the bolt is waiting for a timer. A slow bulk write would have got faster.
    const isAsSlowWithFewer = acked < 0.7 * this.#lastRound.acked && tookMs > 0.9 * this.#lastRound.tookMs;
    this.#isHeld = wasAckedAtOnce && (this.#floor > this.#floorMin || (failed === 0 && isAsSlowWithFewer));
    this.#lastRound = { acked, tookMs };
    const floor = wasAckedAtOnce && !this.#isHeld ? 1 : this.#floor;
    if (failed === 0 && tookMs < this.#timeoutMs && 2 * acked >= this.#floor) this.#provenFloor = this.#floor;
    const targetMs = this.#timeoutMs * targetShare;
    const fitting = fitSize(acked, tookMs, targetMs, this.#growth);
    this.#growth = Math.min(growthMax, this.#growth + 1);
    const size = tookMs < targetMs ? Math.max(fitting, 2 * acked) : Math.min(fitting, halveSize(acked));
    // After a fast round, do not jump up to the floor, because the sink may have rejected that many tuples.
    this.#limit = Math.max(size, tookMs < targetMs ? this.#limit : floor);
    // Also measure while full queues keep the spout below its limit, to detect a sink that slows down.
    this.#round = this.#inFlight > this.#floor ? this.#beginRound() : null;
  }
}

function listDownstreamConfs({ components, thisComponentId }: SystemContext): Conf[] {
  const reached = findReachable(thisComponentId, components).add(thisComponentId);
  return components.filter(({ id }) => reached.has(id)).map(({ conf }) => conf);
}
