/**
 * The playground's page and its simulated world run on two threads of a browser.
 * The page sends an order, and the world answers it. This file imports no code of the world, so the page may import it.
 */
import type { Language } from "../../../platform/i18n/index.ts";

/** Everything that decides a run. The page's address holds it. */
export interface Setup {
  readonly seed: number;
  readonly nodes: number;
  /** True means that the seed causes faults, and submits and kills topologies, as `storm-lab simulate` does. */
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

export interface TaskSnapshot {
  readonly task: number;
  /** The name of its worker, such as `node2:6700`. */
  readonly worker: string;
  readonly isPaused: boolean;
  /** The last sentence that it has emitted or split. An empty string means that there is none. */
  readonly lastText: string;
  /** The words that it has counted, the most frequent first. */
  readonly counts: readonly (readonly [word: string, count: number])[];
}

export interface ComponentSnapshot {
  readonly id: string;
  readonly type: "spout" | "bolt";
  /** How it reads from the component before it. */
  readonly grouping: string;
  /** A task is there twice if a worker that is frozen or cut off was replaced. */
  readonly tasks: readonly TaskSnapshot[];
  /** The number of its tasks that no worker runs now. */
  readonly missing: number;
}

export interface TopologySnapshot {
  readonly name: string;
  readonly components: readonly ComponentSnapshot[];
}

export interface TimelineLine {
  readonly atMs: number;
  readonly text: string;
  readonly isFault: boolean;
}

export interface ClusterSnapshot {
  readonly atMs: number;
  readonly hosts: readonly HostSnapshot[];
  /** Oldest first. */
  readonly topologies: readonly TopologySnapshot[];
  /** The pairs of hosts between which something has arrived since the last picture. */
  readonly messages: readonly (readonly [from: string, to: string])[];
  /** The lines of the timeline since the last picture. */
  readonly lines: readonly TimelineLine[];
  readonly acked: number;
  /** When the time of faults began. Null means that nobody can act now. */
  readonly faultySinceMs: number | null;
  readonly actions: string;
  /** The command that prints the same timeline. */
  readonly command: string;
  /** The checks at the end of the run. Null means that it goes on. */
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

export type Tone = "plain" | "good" | "warn" | "bad";

/** A server or a task. */
export interface DiagramNode {
  readonly name: string;
  /** It stands beside the name. */
  readonly state: string;
  readonly lines: readonly string[];
  readonly tone: Tone;
}

/** The oldest message on its way from one node to another. */
export interface DiagramMessage {
  readonly from: string;
  readonly to: string;
  readonly lines: readonly string[];
  readonly tone: Tone;
  /** The number of later messages on the same way. */
  readonly behind: number;
}

export interface DiagramTuple {
  readonly title: string;
  readonly lines: readonly string[];
  readonly tone: Tone;
  /** The index of the tuple that it is anchored to. The root has -1. */
  readonly parent: number;
}

export interface WalkDiagram {
  readonly nodes: readonly DiagramNode[];
  readonly links: readonly { readonly from: string; readonly to: string; readonly kind: "plain" | "stream" | "cut" }[];
  readonly messages: readonly DiagramMessage[];
  /** An election has no tuples. */
  readonly tree: readonly DiagramTuple[];
}

export interface WalkSnapshot {
  readonly diagram: WalkDiagram;
  /** A title, then a table whose columns are aligned with spaces. */
  readonly lines: readonly string[];
  /** The last step and its results. */
  readonly events: readonly string[];
  /** The next choices. The first is what would happen by itself. */
  readonly possible: readonly string[];
}
