/** Describes a Trident topology that was cut into components. A `BatchBolt` is made from it. */

import type { ITridentSpout } from "../spout/spout.ts";
import type { Step } from "../steps/step.ts";

export interface CoordinatedSource {
  readonly streamId: string;
  readonly spout: ITridentSpout<unknown>;
}

export interface StepPlan {
  readonly make: () => Step;
  readonly fields: readonly string[];
  /** True means that the step changes nothing, so tuples may skip it. */
  readonly isPassThrough: boolean;
  /** Whether the step emits partial results; see `Node.isPartial`. */
  readonly isPartial?: boolean;
  /** The next steps in the same component, and which of their inputs this step feeds. */
  readonly children: readonly { readonly step: number; readonly input: number }[];
  /** Streams to other components. `chunksTo`: the component, if it also takes the stream's tuples in chunks. */
  readonly outputs: readonly { readonly streamId: string; readonly chunksTo: string | null }[];
}

export interface Reporter {
  /** A component that sends tuples to this one, and reports how many. */
  readonly id: string;
  /** True means that one of the component's tasks has the whole batch, and only that task reports. */
  readonly isAlone: boolean;
  /** True means that the component reports after the commit. */
  readonly isLate: boolean;
}

/** A component's role in one batch group. */
export interface GroupPlan {
  readonly name: string;
  /** The component that begins and commits batches. Null for DRPC calls, which are not committed. */
  readonly coordinator: string | null;
  /** All sources of the batch group, including those in other components. */
  readonly sources: readonly CoordinatedSource[];
  /** True means that a stream of the group begins in this component. */
  readonly isSource: boolean;
  /** True means that this component waits for the commit. */
  readonly isCommitting: boolean;
  readonly reporters: readonly Reporter[];
  /** The components that receive this component's reports. */
  readonly targets: readonly string[];
  /** The steps, in the order in which they run. */
  readonly steps: readonly number[];
  readonly inputs: readonly { readonly streamId: string; readonly step: number; readonly input: number }[];
}

export interface SegmentPlan {
  readonly id: string;
  readonly steps: readonly StepPlan[];
  readonly groups: readonly GroupPlan[];
}
