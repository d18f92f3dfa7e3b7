/**
 * Plans the faults: when, what and where. The seed decides all of it before anything runs, so no fault depends on
 * the outcome of another.
 */
import type { SeededRandom } from "../../runtime/index.ts";
import type { FaultKind, Victim } from "./events.ts";

export interface PlannedFault {
  readonly fault: FaultKind;
  readonly victim: Victim;
  /** The start time, relative to the start of the fault phase. */
  readonly startMs: number;
  readonly forMs: number;
  /** A random number from 0 to 1 that selects the victim. */
  readonly which: number;
  /** A random number for the fault's details: 0 … 1. */
  readonly detail: number;
}

export interface FaultPlanOptions {
  readonly kinds: readonly FaultKind[];
  readonly nodes: number;
  readonly durationMs: number;
  /** The ZooKeeper session timeout. */
  readonly sessionMs: number;
}

/** The possible victims of each kind of fault. Clock faults affect a whole machine. */
const victims: Readonly<Record<FaultKind, readonly Victim[]>> = {
  crash: ["worker", "worker", "supervisor", "nimbus", "zookeeper", "node"],
  pause: ["worker", "supervisor", "nimbus", "zookeeper", "node"],
  partition: ["node", "node", "nimbus", "zookeeper"],
  "session-expiry": ["supervisor", "nimbus"],
  "clock-skew": ["node", "nimbus", "zookeeper"],
};

/** The time between two faults, in a cluster small enough to follow by eye. */
const everyMs = { min: 1500, max: 5000 } as const;
const lastsMs = { min: 500, max: 12_000 } as const;
/**
 * A large cluster gets one concurrent series of faults for this many nodes. Nimbus and ZooKeeper do not get more faults
 * as the cluster grows.
 */
const nodesPerStream = 50;
const streamsMax = 8;

export function planFaults(random: SeededRandom, options: FaultPlanOptions): PlannedFault[] {
  const { kinds, nodes } = options;
  if (kinds.length === 0) return [];
  const streams = Math.min(streamsMax, Math.max(1, Math.floor(nodes / nodesPerStream)));
  const planned: PlannedFault[] = [];
  for (let stream = 0; stream < streams; stream++) planned.push(...planStream(random, options, stream > 0));
  return planned.sort((a, b) => a.startMs - b.startMs);
}

function planStream(random: SeededRandom, options: FaultPlanOptions, onNodes: boolean): PlannedFault[] {
  const { kinds, durationMs, sessionMs } = options;
  const planned: PlannedFault[] = [];
  const nextMs = () => random.between(everyMs.min, everyMs.max);
  for (let startMs = nextMs() / 2; startMs < durationMs; startMs += nextMs()) {
    const fault = kinds[random.below(kinds.length)] as FaultKind;
    const those = victims[fault].filter((victim) => !onNodes || (victim !== "nimbus" && victim !== "zookeeper"));
    const victim = those[random.below(those.length)] as Victim;
    const lasts = Math.round(random.between(lastsMs.min, lastsMs.max));
    const forMs = fault === "session-expiry" ? Math.round(sessionMs * 1.5) : lasts;
    planned.push({ fault, victim, startMs, forMs, which: random.float(), detail: random.float() });
  }
  return planned;
}
