/**
 * Decides what happens when no worker of a run has anything to do. Only this lets tuples time out, so the speed of the machine never
 * does. This code is pure.
 */
import type { Command, TaskStatus } from "./messages.ts";

export interface IdleRun {
  readonly tasks: readonly TaskStatus[];
  readonly hasFaults: boolean;
  /** True: an earlier run has shown that the spouts emit without a pause. */
  readonly hasSteadySpouts: boolean;
  /** The time since the last event of a spout. */
  readonly silentMs: number;
  /** The time since any task has done anything. */
  readonly idleMs: number;
  /** The topology's own time limit for a tuple. */
  readonly messageTimeoutMs: number;
  /** The commands since a spout's last emit. */
  readonly sent: readonly Command[];
  /** True: the tuples that a bolt holds back for a fault have timed out. */
  readonly hasExpiredHeld: boolean;
}

export type NextStep = Exclude<Command, "probe" | "close"> | "wait" | "complete" | "unfinished";

/** A spout has ended after so long a silence. The long one is for a spout that may pause, or replay later. */
const silenceMs = { short: 150, long: 2000 } as const;
/** A bolt's own threads get so long to act after the last activity, and so long after the spouts' end if they never rest. */
const threadsMs = { idle: 1500, max: 10_000 } as const;

export function chooseNextStep(run: IdleRun): NextStep {
  const { tasks, silentMs, sent } = run;
  const spouts = tasks.filter(({ isSpout, isInternal }) => isSpout && !isInternal);
  const bolts = tasks.filter(({ isSpout }) => !isSpout);
  const mayEmit = (spout: TaskStatus) =>
    spout.awaitsReplay || (!spout.isLimited && (spout.hasPaused || spout.hasThreads || !run.hasSteadySpouts));
  // Without a fault, the same tuples would time out again. So they fail once, and are not replayed.
  if (sent.includes("stop")) return sent.includes("expire") ? "unfinished" : "expire";
  if (bolts.some(({ held }) => held > 0)) return run.hasExpiredHeld ? "release" : "expire";
  // A checkpoint that a fault has lost keeps all later ones back.
  const isCheckpointLost = tasks.some(({ isSpout, isInternal, pending }) => isSpout && isInternal && pending > 0);
  if (isCheckpointLost && run.idleMs >= silenceMs.short) return "expire-internal";
  if (silentMs < silenceMs[spouts.some(mayEmit) ? "long" : "short"]) return "wait";
  if (spouts.some(({ held }) => held > 0)) return "release";
  // Each tick may move results one bolt further.
  if (sent.filter((command) => command === "tick").length < bolts.filter(({ hasTicks }) => hasTicks).length)
    return "tick";
  if (spouts.some(({ pending }) => pending > 0)) {
    const hasCheckpoints = tasks.some(({ isInternal }) => isInternal);
    const mayAck = bolts.some((bolt) => bolt.pending > 0 && (bolt.hasTicks || bolt.hasThreads || hasCheckpoints));
    if (mayAck && silentMs < run.messageTimeoutMs) return "wait";
    return run.hasFaults ? "expire" : "stop";
  }
  const mayAct = bolts.some(({ hasThreads }) => hasThreads) && run.idleMs < threadsMs.idle && silentMs < threadsMs.max;
  return mayAct ? "wait" : "complete";
}
