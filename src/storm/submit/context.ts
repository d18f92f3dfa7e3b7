/** Defines the context and the progress events of a submission. */

import type { Text } from "../../platform/i18n/index.ts";
import type { TopologyInfo } from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { NimbusClient } from "../client/index.ts";
import type { StateSpec } from "../stateful/identity/index.ts";
import type { ComponentNames, Conf, DataProbe, TopologyDescription } from "../topology/index.ts";
import type { ForeignAddon } from "../user-code/index.ts";
import type { MissingState } from "./missing-state.ts";
import type { SavepointContext } from "./savepoint/context.ts";
import type { StateLoss } from "./states/errors.ts";

/** The string lists contain component ids or Trident stream names. */
export interface StateNotice extends StateOutcome {
  /** The components that resume from an earlier run under this name. */
  readonly resumed: readonly string[];
  /** The sources that resume from the offsets of their Kafka consumer group. */
  readonly kafka: readonly string[];
  /** The Trident streams that resume even after a fresh submit, because they write to the user's database. */
  readonly database: readonly string[];
  /** The files from the last run that the topology cannot use. If there are any, no component counts as resumed. */
  readonly missing: readonly MissingState[];
}

/**
 * `idle`: all executors run without an error, but no bolt has reported a tuple.
 * `unknown`: the time ran out before they had reported.
 */
export type TupleFlow = "flowing" | "idle" | "unknown";

export interface StateOutcome {
  readonly start: "continued" | "restored" | "reset";
  /** The states that this outcome applies to. `database` has no password, and is null for an in-memory state. */
  readonly states: readonly Pick<StateSpec, "name" | "database">[];
  /** The state losses that the user accepted. */
  readonly losses: readonly StateLoss[];
}

export interface SubmitContext<Event = SubmitEvent> {
  readonly runtime: Runtime;
  readonly client: NimbusClient;
  /**
   * If set, states are checked against their source positions before submitting. Otherwise only the tasks check them.
   */
  readonly states?: StateAccess;
  /** Cancels waiting for a free name or for slots. */
  readonly signal: AbortSignal;
  readonly onEvent: (event: Event) => void;
}

/** Gives a submission access to the states on a cluster. */
export interface StateAccess {
  readonly savepoints: SavepointContext;
  readonly probe: DataProbe;
  /** The folder for the temporary savepoint that carries in-memory state over to a new topology. */
  readonly savepointFolder: string;
}

export interface SubmittedTopology {
  readonly name: string;
  /** The size of the topology's archive or jar. */
  readonly codeBytes: number;
  /** The topology's details from nimbus, or null if the submission did not wait for slots. */
  readonly info: TopologyInfo | null;
}

/** A topology that has passed the checks, and was not sent. */
export interface DryRun {
  readonly name: string;
  readonly conf: Conf;
  readonly description: TopologyDescription;
  readonly codeBytes: number;
}

/** The events that are reported while a topology name is being freed. */
export type NameEvent = Extract<
  SubmitEvent,
  { readonly type: "draining" | "undrained" | "warning" | "killed" | "waitingForName" }
>;

export type SubmitEvent =
  /** The topology is valid, but probably not what the user meant. */
  | { readonly type: "warning"; readonly text: Text }
  /** The code uses a feature that is limited on Apache Storm. */
  | { readonly type: "featureLimited"; readonly feature: Text; readonly reason: Text }
  /** The topology is finishing its pending tuples before its workers are stopped. */
  | { readonly type: "draining"; readonly name: string; readonly timeoutSecs: number }
  /** It still had pending tuples when that time ran out. */
  | { readonly type: "undrained"; readonly name: string }
  /** The topology with this name was killed, because the new one replaces it. */
  | { readonly type: "killed"; readonly name: string }
  /** An npm package is too large to include completely, so only its imported files are in the archive. */
  | { readonly type: "packageIncomplete"; readonly packageName: string }
  /** These npm packages have native code, but none for the platform of some nodes. */
  | { readonly type: "foreignAddons"; readonly addons: readonly ForeignAddon[] }
  /** A killed topology still holds the name. */
  | { readonly type: "waitingForName"; readonly name: string }
  | { readonly type: "uploadProgress"; readonly sentBytes: number; readonly totalBytes: number }
  /** The storm-lab program is now a blob of Apache Storm's cluster. */
  | { readonly type: "programUploaded"; readonly key: string }
  /** There is no executable to upload, so the nodes need a storm-lab of their own. */
  | { readonly type: "programUnavailable" }
  | StateEvent
  | { readonly type: "dryRun"; readonly topology: DryRun }
  | { readonly type: "waitingForTuples"; readonly name: string }
  | { readonly type: "firstBatch"; readonly name: string; readonly state: "awaited" | "committed" | "missing" }
  | { readonly type: "tupleFlow"; readonly name: string; readonly flow: TupleFlow }
  | { readonly type: "submitted"; readonly topology: SubmittedTopology; readonly names: ComponentNames };

export type StateEvent =
  /** The topology specifies no location for a state, so it inherits these settings from its last run. */
  | { readonly type: "confInherited"; readonly name: string; readonly conf: Conf }
  /** ZooKeeper did not respond, so only the tasks compare the states with their positions. */
  | { readonly type: "statesUnchecked"; readonly name: string }
  /** The running topology's in-memory state is being carried over through this savepoint file. */
  | { readonly type: "carryingOver"; readonly name: string; readonly path: string }
  /** These spouts feed a continued or restored state, but storm-lab cannot tell where they resume reading. */
  | { readonly type: "positionUnknown"; readonly spouts: readonly string[] }
  /** These components are stateful, but the savepoint has no data for them. */
  | { readonly type: "notInSavepoint"; readonly components: readonly string[] }
  /** These bolts had one task, and their keys are now distributed over several tasks by their groupings. */
  | { readonly type: "stateDivided"; readonly components: readonly string[] }
  /** Reports whether the topology's states and sources were continued, restored or started empty. */
  | { readonly type: "state"; readonly name: string; readonly notice: StateNotice };
