/** Defines the context and the progress events of a submission. */

import type { Text } from "../../platform/i18n/index.ts";
import type { TopologyInfo } from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { NimbusClient } from "../client/index.ts";
import type { DrainEvent, SavepointContext } from "../drain/index.ts";
import type { ComponentNames, Conf, DataProbe, TopologyDescription } from "../topology/index.ts";
import type { SqliteFileRecord } from "../topology/states.ts";
import type { ForeignAddon } from "../user-code/index.ts";

/** How a topology with states or positions has started. */
export type StateNotice =
  | { readonly start: "restored" }
  /** `why` is null if the user knows, or the progress was another topology's. */
  | { readonly start: "over"; readonly why: Text | null; readonly canGoBack: boolean }
  | {
      /** The generation that it continues. */
      readonly start: "current" | "previous";
      /** The names of the sources and states that have stored progress. */
      readonly resumed: readonly string[];
      readonly hasRunBefore: boolean;
      /** True if `--fresh` has not cleared a Trident state in a database. */
      readonly ignoresFresh: boolean;
      /** These spouts feed a continued state, but storm-lab cannot tell where they resume reading. */
      readonly spoutsWithoutPosition: readonly string[];
      /** What the user has agreed to continue without. */
      readonly losses: readonly Text[];
    };

/**
 * `idle`: all executors run without an error, but no bolt has reported a tuple.
 * `unknown`: the time ran out before they had reported.
 */
export type TupleFlow = "flowing" | "idle" | "unknown";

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
  | DrainEvent
  /** The code uses a feature that is limited on Apache Storm. */
  | { readonly type: "featureLimited"; readonly feature: Text; readonly reason: Text }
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
  /** The topology waits for the host of this file, which has no supervisor. */
  | {
      readonly type: "hostAwaited";
      readonly name: string;
      readonly file: SqliteFileRecord;
      readonly supervisorHosts: readonly string[];
    }
  /** These components are stateful, but the savepoint has no data for them. */
  | { readonly type: "notInSavepoint"; readonly components: readonly string[] }
  /** These bolts had one task, and their keys are now distributed over several tasks by their groupings. */
  | { readonly type: "stateDivided"; readonly components: readonly string[] }
  /** Reports whether the topology's states and sources were continued, restored or started empty. */
  | { readonly type: "state"; readonly name: string; readonly notice: StateNotice };
