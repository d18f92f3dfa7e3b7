/**
 * Decides the next step when all workers of a run are idle. Tuple timeouts and time windows are triggered only here, so
 * that they do not depend on the machine's speed.
 */

import { isBatchCoordinatorId } from "../../../storm/topology/index.ts";
import type { IdleCommand, TaskStatus } from "./messages.ts";

export interface IdleRun {
  readonly tasks: readonly TaskStatus[];
  /** The ids of the user's components, in topological order. */
  readonly flow: readonly string[];
  /** True means that the scenario has faults, duplicates or omitted messages. */
  readonly isDisturbed: boolean;
  /** True means that time passes at each pause. */
  readonly isSlow: boolean;
  /** True means that an earlier run has shown that the spouts emit without a pause. */
  readonly hasSteadySpouts: boolean;
  /** False if the code never reads the clock. */
  readonly readsClock: boolean;
  /** True means that only the last value for each key counts, so a bolt may send it late. Default: false. */
  readonly awaitsFinalValues?: boolean;
  /** The time since the last event of a spout. */
  readonly silentMs: number;
  /** The time since the last event of a spout, start of a worker, or command. */
  readonly waitedMs: number;
  /** The time since any task has done anything. */
  readonly idleMs: number;
  /** The topology's configured message timeout. */
  readonly messageTimeoutMs: number;
  /** The commands sent since the last spout emit, release or crash. */
  readonly sent: readonly IdleCommand[];
  /** True if the tuples that a fault delayed have timed out. */
  readonly hasExpiredHeld: boolean;
}

/** `rest`: the run is at rest at a pause. */
export type NextStep = IdleCommand | "wait" | "rest" | "complete" | "unfinished";

/** The idle time after which a spout counts as finished. `long` is for a spout that may pause or replay later. */
const silenceMs = { short: 150, long: 2000 } as const;
/**
 * The time allowed for a bolt's own threads: `idle` after the last activity, and at most `max` after the spouts finish.
 */
const threadsMs = { idle: 1500, max: 10_000 } as const;
/**
 * How long threads, ticks and checkpoints get to finish before a pause ends or windows close. Tuples do not time out
 * during this wait.
 */
const settleMs = 3000;
/** The maximum wait for a checkpoint. Checkpoints start every second, even if the message timeout is hours long. */
const checkpointsMsMax = 30_000;
const slowPauseMs = 600;
/** How long to wait for final values, because a bolt may emit its totals only on every fifth tick, or every 5 s. */
const finalValues = { ticks: 5, waitMs: 6000 } as const;

export function chooseNextStep(run: IdleRun): NextStep {
  const { tasks, sent, waitedMs } = run;
  const spouts = tasks.filter(({ isSpout, isInternal }) => isSpout && !isInternal);
  const bolts = tasks.filter(({ isSpout }) => !isSpout);
  // The spouts were stopped because tuples time out even without a fault. Expire these once, and end the run.
  if (sent.includes("stop")) return sent.includes("expire") ? "unfinished" : "expire";
  if (bolts.some(({ held }) => held > 0))
    return run.hasExpiredHeld ? "release" : (advanceWindows(run, "advance-time") ?? "expire");
  // A checkpoint or batch that a fault dropped blocks all later ones.
  const isCheckpointLost = tasks.some(({ isSpout, isInternal, pending }) => isSpout && isInternal && pending > 0);
  if (isCheckpointLost && run.idleMs >= silenceMs.short) return "expire-internal";
  const checkpointWaitMs = Math.min(run.messageTimeoutMs, checkpointsMsMax);
  if (bolts.some(({ awaitsState }) => awaitsState) && waitedMs < checkpointWaitMs) return "wait";
  if (spouts.some((spout) => run.silentMs < getSilenceMs(run, spout))) return "wait";
  const hasBatches = tasks.some(({ component }) => isBatchCoordinatorId(component));
  const mayPause = dependsOnTime(run) && !run.hasSteadySpouts && run.silentMs < silenceMs.long;
  if (hasBatches && (isCheckpointLost || mayPause)) return "wait";
  if (spouts.some(({ held }) => held > 0)) return "release";
  // Several ticks may be needed, because each one may move results only one bolt downstream.
  const ticks = sent.slice(sent.findLastIndex(movesWindows) + 1).filter((command) => command === "tick");
  if (ticks.length < countTicks(run, bolts)) return "tick";
  const isPending = spouts.some(({ pending }) => pending > 0);
  const hasCheckpoints = !hasBatches && tasks.some(({ isInternal }) => isInternal);
  const mayAck = bolts.some(
    (bolt) => bolt.pending > (bolt.inWindows ?? 0) && (bolt.hasTicks || bolt.hasThreads || hasCheckpoints),
  );
  const mayAct = bolts.some(({ hasThreads }) => hasThreads) && run.idleMs < threadsMs.idle;
  const early = spouts.some(({ isAtPause }) => isAtPause) ? chooseAtPause(run, isPending) : chooseForWindows(run);
  if (early !== null) return (mayAck || mayAct) && waitedMs < settleMs ? "wait" : early;
  const hasOwnClock = bolts.some(({ hasThreads, hasTicks }) => hasThreads || (hasTicks && run.readsClock));
  if (!isPending && run.awaitsFinalValues === true && hasOwnClock)
    return waitedMs < finalValues.waitMs ? "wait" : "complete";
  if (!isPending) return mayAct && waitedMs < threadsMs.max ? "wait" : "complete";
  const hasTimers = bolts.some(({ pending, hasTicks, hasThreads }) => pending > 0 && (hasTicks || hasThreads));
  if (mayAck && waitedMs < (hasTimers ? run.messageTimeoutMs : checkpointWaitMs)) return "wait";
  return run.isDisturbed ? "expire" : "stop";
}

/** Returns how many ticks the bolts get after the last tuple of a spout. */
function countTicks({ awaitsFinalValues }: IdleRun, bolts: readonly TaskStatus[]): number {
  const ticking = bolts.filter(({ hasTicks }) => hasTicks).map(({ component }) => component);
  return awaitsFinalValues === true ? finalValues.ticks * new Set(ticking).size : ticking.length;
}

function getSilenceMs(run: IdleRun, spout: TaskStatus): number {
  const hasEnded = spout.isExhausted || (spout.isLimited && !spout.awaitsReplay);
  if (hasEnded && !dependsOnTime(run)) return 0;
  if (spout.awaitsReplay) return silenceMs.long;
  if (spout.isAtPause) return 0;
  const mayPause = !spout.isLimited && (spout.hasPaused || spout.hasThreads || !run.hasSteadySpouts);
  return mayPause ? silenceMs.long : silenceMs.short;
}

/** Returns false if waiting cannot change what an idle run does. */
function dependsOnTime({ readsClock, tasks }: IdleRun): boolean {
  return readsClock || tasks.some(({ hasThreads, hasTicks }) => hasThreads || hasTicks);
}

/**
 * Chooses the next step during a pause. Expiring affects all pending tuples, so a lost tuple is not expired while bolts
 * still hold others.
 */
function chooseAtPause(run: IdleRun, isPending: boolean): NextStep {
  const advance = advanceWindows(run, run.isSlow ? "advance-time" : "advance-watermarks");
  if (advance !== null) return advance;
  const isHolding = run.tasks.some(({ isSpout, pending }) => !isSpout && pending > 0);
  if (isPending && !isHolding && run.isDisturbed) return "expire";
  return run.isSlow && dependsOnTime(run) && run.silentMs < slowPauseMs ? "wait" : "rest";
}

/**
 * Chooses the command that advances or closes open windows, or null if none is open. If a spout is throttled, its input
 * has not ended, so time is advanced instead of closing the windows.
 */
function chooseForWindows(run: IdleRun): NextStep | null {
  if (run.tasks.some(({ isThrottled, isInternal }) => isThrottled && !isInternal))
    return advanceWindows(run, "advance-time");
  // Close a bolt's windows a second time only if it holds tracked tuples. Untracked ones may arrive forever.
  const open = run.tasks.filter(
    ({ component, inWindows = 0, pending }) =>
      inWindows > 0 && (pending > 0 || !run.sent.includes(`close-windows ${component}`)),
  );
  const first = run.flow.find((id) => open.some(({ component }) => component === id));
  return first === undefined ? null : `close-windows ${first}`;
}

/**
 * Returns `command`, or null once it has been sent as many times as there are windowed bolts. Each time may move
 * results through only one of them.
 */
function advanceWindows({ tasks, sent }: IdleRun, command: "advance-time" | "advance-watermarks"): NextStep | null {
  const windowed = tasks.filter(({ inWindows }) => inWindows !== undefined);
  const bolts = new Set(windowed.map(({ component }) => component)).size;
  const isDue =
    windowed.some(({ inWindows }) => inWindows !== 0) && sent.filter((each) => each === command).length < bolts;
  return isDue ? command : null;
}

function movesWindows(command: IdleCommand): boolean {
  return command.startsWith("close-windows ") || command.startsWith("advance-");
}
