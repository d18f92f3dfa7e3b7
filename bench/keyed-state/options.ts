/** The options of a measured topology, and the messages between it and the benchmark. All are JSON. */
import type { TridentState } from "../peer/options.ts";

/**
 * - `trident`: a word count on two workers, with its words in sequence. The unit of work is a sentence.
 * - `bolt`: a stateful bolt that counts scattered keys. The unit of work is a tuple.
 * - `rollback`: a stateful bolt with `keys` numbers.
 *   The unit of work is a change that is prepared, and then rolled back.
 * - `window`: the sum of a sliding window, with acks. The unit of work is a tuple.
 */
export type Workload =
  | { readonly kind: "trident"; readonly keys: number; readonly state: TridentState }
  | { readonly kind: "bolt" | "rollback"; readonly keys: number; readonly changelog: boolean }
  | { readonly kind: "window"; readonly length: number; readonly anchors: "window" | "new" };

/** `folder` is for the messages and the database. */
export type Options<Kind extends Workload["kind"] = Workload["kind"]> = Workload & {
  readonly kind: Kind;
  readonly folder: string;
};

/** The sentences per batch, over both spout tasks. A Trident workload must be a multiple of this number. */
export const batchSentences = 20_000;
/** The number of tuples by which a window slides. A window workload must be a multiple of this number. */
export const windowSlide = 100;

/** The request types. `work` gets one response; the others get one from each stateful task. */
export interface Requests {
  readonly work: { readonly units: number };
  readonly load: null;
  /** `units` is the total number of work units requested so far. */
  readonly check: { readonly units: number };
}

export interface Answers {
  /** `cpuMs` is the processor time of the work, if only the topology can measure it. */
  readonly work: { readonly cpuMs?: number };
  /** The time from the opening of the state to its first value. */
  readonly load: { readonly ms: number };
  readonly check: Tally;
}

/** One task's check result. `numbers` sums the correct keys, so that a duplicate cannot hide a missing key. */
export interface Tally {
  right: number;
  numbers: number;
  wrong?: string;
}
