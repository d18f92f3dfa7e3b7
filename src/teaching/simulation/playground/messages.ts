/**
 * The playground's page and its simulated world run on two threads of a browser. The page sends an order, and the world answers it. This
 * file imports no code of the world, so the page may import it.
 */
import type { Language } from "../../../platform/i18n/index.ts";

/** Everything that decides a run. The page's address holds it. */
export interface Setup {
  readonly seed: number;
  readonly nodes: number;
  /** True: the seed causes faults, and submits and kills topologies, as `storm-lab simulate` does. */
  readonly isRandom: boolean;
  /** The length of the time of faults. After it everything is healed, and the cluster's promises are checked. */
  readonly durationSecs: number;
  /** What a person has done, as `storm-lab simulate --do` takes it. */
  readonly actions: string;
}

export type ClusterRequest =
  /** Begins the run anew, and goes on to this time. */
  | { readonly order: "open"; readonly setup: Setup; readonly language: Language; readonly untilMs: number }
  | { readonly order: "run"; readonly untilMs: number }
  /** Goes on to the next line of the timeline. */
  | { readonly order: "step" }
  /** Does this now, for example `kill zk1`. Acts that were still to come are dropped. */
  | { readonly order: "act"; readonly action: string };

export interface ProcessSnapshot {
  /** The process's name in acts: `zk1`, `node2:6700`. */
  readonly name: string;
  readonly state: "runs" | "leads" | "looking" | "paused" | "down";
  /** The topology of a worker; empty for a daemon. */
  readonly topology: string;
}

export interface HostSnapshot {
  readonly name: string;
  readonly role: "zookeeper" | "nimbus" | "supervisor";
  /** The host's daemon, then its workers. */
  readonly processes: readonly ProcessSnapshot[];
  /** The hosts that it does not reach, or that do not reach it. */
  readonly cutFrom: readonly string[];
  readonly canHeal: boolean;
}

export interface TimelineLine {
  readonly atMs: number;
  readonly text: string;
  readonly isFault: boolean;
}

export interface ClusterSnapshot {
  readonly atMs: number;
  readonly hosts: readonly HostSnapshot[];
  /** The pairs of hosts between which something has arrived since the last picture. */
  readonly messages: readonly (readonly [from: string, to: string])[];
  /** The lines of the timeline since the last picture. */
  readonly lines: readonly TimelineLine[];
  readonly acked: number;
  /** When the time of faults began. Null: nobody can act now. */
  readonly faultySinceMs: number | null;
  readonly actions: string;
  /** The command that prints the same timeline. */
  readonly command: string;
  /** The checks at the end of the run. Null: it goes on. */
  readonly verdict: readonly string[] | null;
}

/** Asks for a stepped world after these choices, as `storm-lab simulate --step` shows it. */
export interface WalkRequest {
  readonly order: "walk";
  readonly scene: "election" | "ack";
  readonly seed: number;
  readonly choices: readonly string[];
  readonly language: Language;
}

export interface WalkSnapshot {
  /** A title, then a table whose columns are aligned with spaces. */
  readonly lines: readonly string[];
  /** The last step and its results. */
  readonly events: readonly string[];
  /** The next choices. The first is what would happen by itself. */
  readonly possible: readonly string[];
}
