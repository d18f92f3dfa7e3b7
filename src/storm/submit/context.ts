/** Defines what every step of a submission needs, and what it reports while it works. */

import type { Text } from "../../platform/i18n/index.ts";
import type { TopologyInfo } from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { NimbusClient } from "../client/index.ts";
import type { ComponentNames, Conf, DataProbe, TopologyDescription } from "../topology/index.ts";
import type { ForeignAddon } from "../user-code/index.ts";
import type { SavepointContext } from "./savepoint/context.ts";
import type { StateNotice } from "./state-notice.ts";
import type { TupleFlow } from "./tuple-flow.ts";

export interface SubmitContext<Event = SubmitEvent> {
  readonly runtime: Runtime;
  readonly client: NimbusClient;
  /** With it, a submit compares each state with its position first. Default: only the tasks do that. */
  readonly states?: StateAccess;
  /** Ends the waits for a free name and for slots. */
  readonly signal: AbortSignal;
  readonly onEvent: (event: Event) => void;
}

/** How a submit reaches the states of a cluster. */
export interface StateAccess {
  readonly savepoints: SavepointContext;
  readonly probe: DataProbe;
  /** A savepoint lies here while it carries a state in memory into a new topology. */
  readonly savepointFolder: string;
}

export interface SubmittedTopology {
  readonly name: string;
  /** The size of its archive or jar. */
  readonly codeBytes: number;
  /** What nimbus knows of it. Null means that nobody has waited for its slots. */
  readonly info: TopologyInfo | null;
}

/** A topology that has passed the checks, and was not sent. */
export interface DryRun {
  readonly name: string;
  readonly conf: Conf;
  readonly description: TopologyDescription;
  readonly codeBytes: number;
}

/** What is reported while a name becomes free. */
export type NameEvent = Extract<SubmitEvent, { readonly type: "killed" | "waitingForName" }>;

export type SubmitEvent =
  /** The topology is valid, but probably not what the user meant. */
  | { readonly type: "warning"; readonly text: Text }
  /** The code uses a feature that does less on Apache Storm. */
  | { readonly type: "featureLimited"; readonly feature: Text; readonly reason: Text }
  /** The topology that had the name is killed, since the new one replaces it. */
  | { readonly type: "killed"; readonly name: string }
  /** An npm package is too large to go whole, so only its imported files are in the archive. */
  | { readonly type: "packageIncomplete"; readonly packageName: string }
  /** These npm packages have native code, but none for the system of some nodes. */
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
  /** The topology names no place for a state, so it gets these keys from its last run. */
  | { readonly type: "confInherited"; readonly name: string; readonly conf: Conf }
  /** ZooKeeper did not answer, so only the tasks compare the states with their positions. */
  | { readonly type: "statesUnchecked"; readonly name: string }
  /** The running topology has a state in memory, which goes through this file. */
  | { readonly type: "carryingOver"; readonly name: string; readonly path: string }
  /** These spouts feed a state that has gone on or was restored, but only their own code knows where they begin. */
  | { readonly type: "positionUnknown"; readonly spouts: readonly string[] }
  /** The savepoint has nothing for these components, though they keep something. */
  | { readonly type: "notInSavepoint"; readonly components: readonly string[] }
  /** These bolts had one task, and their keys are now divided by their groupings. */
  | { readonly type: "stateDivided"; readonly components: readonly string[] }
  /** How the states and sources of the submitted topology have begun. */
  | { readonly type: "state"; readonly name: string; readonly notice: StateNotice };
