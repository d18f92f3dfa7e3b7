/** The results of a worker and of a topology, as plain data. */

import type { Text } from "../../platform/i18n/index.ts";
import type { SchedulingDetail } from "../../platform/i18n/storm-texts.ts";
import type { ScanProgress } from "../../services/tables/index.ts";
import type { Engine, UiResultTable } from "../client/index.ts";
import type { TopologyProgress } from "./progress.ts";
import type { PublishedValues } from "./values.ts";

/**
 * `running`: its results are current. `starting`: its components are not open yet. `silent`: it is dead or blocked,
 * so its values are the ones that it has saved last. `unreachable`: nothing is known of it.
 */
export type WorkerState = "running" | "starting" | "silent" | "unreachable";

/** The last lines that one executor has printed. */
export interface TaskOutput {
  /** Null means that the lines come from code outside of all tasks, such as the top of a module. */
  readonly component: string | null;
  /** The first and the last task of the executor. Null means that the log does not name them. */
  readonly tasks: readonly [number, number] | null;
  /** Oldest first. `time` is that of the worker's log, such as `2026-01-31 12:00:00.000`. */
  readonly lines: readonly { readonly time: string; readonly text: string }[];
}

/** A client sends this as JSON, through nimbus and the supervisors to the workers. */
export interface ResultsRequest {
  /** The entries that are wanted of each task's large value: the largest numbers, or else the first entries. */
  readonly entriesMax: number;
  /** Asks for a part of each worker's listing, instead of values. */
  readonly listing?: ListingRequest;
  /** Asks for the states in databases, too. Each is read on the host that has the first task of its component. */
  readonly states?: StatesRequest | undefined;
}

interface StatesRequest {
  readonly firstTasks: readonly (readonly [componentId: string, task: number])[];
  readonly rowsMax: number;
}

/** What a state, or a service of the cluster, holds. */
export interface StoredResult {
  /** Such as `MySQL`, or `counts (Redis)` for a state. */
  readonly source: string;
  readonly tables: readonly UiResultTable[];
  /** True means that it has further tables. */
  readonly isPartial: boolean;
  /** Present while a scan is incomplete. Its tables are then missing, or are those of the last complete scan. */
  readonly scan?: ScanProgress | undefined;
  /** What the store says about single tables. Default: nothing. */
  readonly notes?: readonly Text[] | undefined;
  /** Why it cannot be read now; the tables are then those that were read last. Null means that it was read. */
  readonly problem: Text | null;
}

/** The client chooses the id. `offset` and `length` count characters. */
export interface ListingRequest {
  readonly id: string;
  readonly offset: number;
  readonly length: number;
}

export interface ListingPart {
  readonly text: string;
  /** The characters of the whole listing. */
  readonly size: number;
}

export interface NodeResults {
  readonly host: string;
  readonly workers: readonly WorkerResults[];
}

export interface WorkerResults extends PublishedValues {
  readonly port: number;
  readonly state: WorkerState;
  readonly isJava: boolean;
  readonly printed: readonly TaskOutput[];
  /** If it is absent, none was asked for, or the worker has not answered. Null means that it has no such listing. */
  readonly listing?: ListingPart | null;
  /** The states of the components whose first task it has. Default: none. */
  readonly stored?: readonly StoredResult[];
}

export interface TopologyResults extends PublishedValues, TopologyProgress {
  /** A topology that is submitted again has the same name, but another id. */
  readonly id: string;
  readonly name: string;
  /** Storm's word, such as `ACTIVE` or `KILLED`. */
  readonly status: string;
  /** The scheduler's words, in English. */
  readonly scheduling: string;
  readonly schedulingDetail?: SchedulingDetail | undefined;
  readonly engine: Engine;
  /** True means that Apache Storm's own workers run it. */
  readonly isJava: boolean;
  /** Its states in databases, and the services that it uses. Default: none. */
  readonly stored?: readonly StoredResult[];
  /** In the order of the tasks. */
  readonly printed: readonly TaskOutput[];
  readonly workers: readonly { readonly host: string; readonly port: number; readonly state: WorkerState }[];
  /** The newest error of each component that has one, as nimbus has it. Its age is rounded down to minutes. */
  readonly errors: readonly { readonly component: string; readonly error: string; readonly secondsAgo: number }[];
}
