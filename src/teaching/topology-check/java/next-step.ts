/**
 * Decides what happens when no worker of a run has anything to do.
 * Only this lets tuples time out and windows by time close, so the speed of the machine never does. This code is pure.
 */

import { isBatchCoordinatorId } from "../../../storm/topology/index.ts";
import type { IdleCommand, TaskStatus } from "./messages.ts";

export interface IdleRun {
  readonly tasks: readonly TaskStatus[];
  /** The ids of the user's components, each after those that feed it. */
  readonly flow: readonly string[];
  /** True means that the scenario has faults, copies or omissions. */
  readonly isDisturbed: boolean;
  /** True means that time passes at each pause. */
  readonly isSlow: boolean;
  /** True means that an earlier run has shown that the spouts emit without a pause. */
  readonly hasSteadySpouts: boolean;
  /** False means that the code cannot notice how much time passes. */
  readonly readsClock: boolean;
  /** The time since the last event of a spout. */
  readonly silentMs: number;
  /** The time since the last event of a spout, start of a worker, or command. */
  readonly waitedMs: number;
  /** The time since any task has done anything. */
  readonly idleMs: number;
  /** The topology's own time limit for a tuple. */
  readonly messageTimeoutMs: number;
  /** The commands since a spout's last emit, a release, or a death. */
  readonly sent: readonly IdleCommand[];
  /** True means that the tuples that a bolt holds back for a fault have timed out. */
  readonly hasExpiredHeld: boolean;
}

/** `rest`: the run is at rest at a pause. */
export type NextStep = IdleCommand | "wait" | "rest" | "complete" | "unfinished";

/** A spout has ended after so long a silence. The long one is for a spout that may pause, or replay later. */
const silenceMs = { short: 150, long: 2000 } as const;
/**
 * A bolt's own threads get so long to act after the last activity, and so long after the spouts'
 * end if they never rest.
 */
const threadsMs = { idle: 1500, max: 10_000 } as const;
/** Threads, ticks and checkpoints get so long before a pause ends or windows close. Nothing times out from that. */
const settleMs = 3000;
/**
 * A checkpoint comes each second. So it needs no more time than this, even if a long window needs a timeout of hours.
 */
const checkpointsMsMax = 30_000;
const slowPauseMs = 600;

export function chooseNextStep(run: IdleRun): NextStep {
  const { tasks, sent, waitedMs } = run;
  const spouts = tasks.filter(({ isSpout, isInternal }) => isSpout && !isInternal);
  const bolts = tasks.filter(({ isSpout }) => !isSpout);
  // Without a fault, the same tuples would time out again. So they fail once, and are not replayed.
  if (sent.includes("stop")) return sent.includes("expire") ? "unfinished" : "expire";
  if (bolts.some(({ held }) => held > 0))
    return run.hasExpiredHeld ? "release" : (advanceWindows(run, "advance-time") ?? "expire");
  // A checkpoint or a batch that a fault has lost keeps all later ones back.
  const isCheckpointLost = tasks.some(({ isSpout, isInternal, pending }) => isSpout && isInternal && pending > 0);
  if (isCheckpointLost && run.idleMs >= silenceMs.short) return "expire-internal";
  const checkpointWaitMs = Math.min(run.messageTimeoutMs, checkpointsMsMax);
  if (bolts.some(({ awaitsState }) => awaitsState) && waitedMs < checkpointWaitMs) return "wait";
  if (spouts.some((spout) => run.silentMs < getSilenceMs(run, spout))) return "wait";
  const hasBatches = tasks.some(({ component }) => isBatchCoordinatorId(component));
  const mayPause = dependsOnTime(run) && !run.hasSteadySpouts && run.silentMs < silenceMs.long;
  if (hasBatches && (isCheckpointLost || mayPause)) return "wait";
  if (spouts.some(({ held }) => held > 0)) return "release";
  // Each tick may move results one bolt further.
  const ticks = sent.slice(sent.findLastIndex(movesWindows) + 1).filter((command) => command === "tick");
  if (ticks.length < bolts.filter(({ hasTicks }) => hasTicks).length) return "tick";
  const isPending = spouts.some(({ pending }) => pending > 0);
  const hasCheckpoints = !hasBatches && tasks.some(({ isInternal }) => isInternal);
  const mayAck = bolts.some(
    (bolt) => bolt.pending > (bolt.inWindows ?? 0) && (bolt.hasTicks || bolt.hasThreads || hasCheckpoints),
  );
  const mayAct = bolts.some(({ hasThreads }) => hasThreads) && run.idleMs < threadsMs.idle;
  const early = spouts.some(({ isAtPause }) => isAtPause) ? chooseAtPause(run, isPending) : chooseForWindows(run);
  if (early !== null) return (mayAck || mayAct) && waitedMs < settleMs ? "wait" : early;
  if (!isPending) return mayAct && waitedMs < threadsMs.max ? "wait" : "complete";
  const hasTimers = bolts.some(({ pending, hasTicks, hasThreads }) => pending > 0 && (hasTicks || hasThreads));
  if (mayAck && waitedMs < (hasTimers ? run.messageTimeoutMs : checkpointWaitMs)) return "wait";
  return run.isDisturbed ? "expire" : "stop";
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

/** All pending tuples time out together. So a lost one waits for the end of the input while bolts hold others. */
function chooseAtPause(run: IdleRun, isPending: boolean): NextStep {
  const advance = advanceWindows(run, run.isSlow ? "advance-time" : "advance-watermarks");
  if (advance !== null) return advance;
  const isHolding = run.tasks.some(({ isSpout, pending }) => !isSpout && pending > 0);
  if (isPending && !isHolding && run.isDisturbed) return "expire";
  return run.isSlow && dependsOnTime(run) && run.silentMs < slowPauseMs ? "wait" : "rest";
}

/**
 * Returns null if no window is left to close. The input of a throttled spout has not ended, so only time can help it.
 */
function chooseForWindows(run: IdleRun): NextStep | null {
  if (run.tasks.some(({ isThrottled, isInternal }) => isThrottled && !isInternal))
    return advanceWindows(run, "advance-time");
  // A bolt may fill a window anew at each tick, for ever. Such tuples are not tracked.
  const open = run.tasks.filter(
    ({ component, inWindows = 0, pending }) =>
      inWindows > 0 && (pending > 0 || !run.sent.includes(`close-windows ${component}`)),
  );
  const first = run.flow.find((id) => open.some(({ component }) => component === id));
  return first === undefined ? null : `close-windows ${first}`;
}

/** Returns null if that has been done. Each time may move results one windowed bolt further. */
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
