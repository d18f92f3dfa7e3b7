/** The results of a worker and of a topology, as plain data. */

import type { Text } from "../../platform/i18n/index.ts";
import type { SchedulingDetail } from "../../platform/i18n/storm-texts.ts";
import type { ScanProgress } from "../../services/tables/index.ts";
import type { Engine, UiResultTable } from "../client/index.ts";
import type { TopologyProgress } from "./progress.ts";
import type { PublishedValues } from "./values.ts";

/**
 * `running`: the results are current. `starting`: the components are not open yet. `silent`: the worker is dead or
 * blocked, so its last saved values are used. `unreachable`: its state is unknown.
 */
export type WorkerState = "running" | "starting" | "silent" | "unreachable";

/** The last lines that one executor has printed. */
export interface TaskOutput {
  /** Null if the lines come from code outside of all tasks, such as the top of a module. */
  readonly component: string | null;
  /** The first and the last task of the executor. Null means that the log does not name them. */
  readonly tasks: readonly [number, number] | null;
  /** Oldest first. `time` is that of the worker's log, such as `2026-01-31 12:00:00.000`. */
  readonly lines: readonly { readonly time: string; readonly text: string }[];
}

/** A client sends this as JSON, through nimbus and the supervisors to the workers. */
export interface ResultsRequest {
  /** The number of entries that each task returns of a large value: the largest numbers, or else the first entries. */
  readonly entriesMax: number;
  /** Requests one chunk of each worker's complete values (see listings.ts), instead of the truncated values. */
  readonly listing?: ListingRequest;
  /** Asks for the states in databases, too. Each is read on the host that has the first task of its component. */
  readonly states?: StatesRequest | undefined;
}

interface StatesRequest {
  readonly firstTasks: readonly (readonly [componentId: string, task: number])[];
  readonly rowsMax: number;
}

/** The contents of a stored state or of a cluster service. */
export interface StoredResult {
  /** A display name such as `MySQL`, or `counts (Redis)` for a state. */
  readonly source: string;
  readonly tables: readonly UiResultTable[];
  /** True if the source has more tables than are included. */
  readonly isPartial: boolean;
  /** Present while a scan is incomplete. The tables are then missing, or come from the last complete scan. */
  readonly scan?: ScanProgress | undefined;
  /** Notes about individual tables. Default: none. */
  readonly notes?: readonly Text[] | undefined;
  /** Why the source cannot be read, or null on success. After a failure, the tables come from the previous read. */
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
  /** The length of the whole listing, in characters. */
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
  /** Absent if no listing was requested or the worker did not respond. Null if the worker has no such listing. */
  readonly listing?: ListingPart | null;
  /** The states of the components whose first task runs in this worker. Default: none. */
  readonly stored?: readonly StoredResult[];
}

export interface TopologyResults extends PublishedValues, TopologyProgress {
  /** A topology that is submitted again has the same name, but another id. */
  readonly id: string;
  readonly name: string;
  /** The topology's status, such as `ACTIVE` or `KILLED`. */
  readonly status: string;
  /** The scheduler's status message, in English. */
  readonly scheduling: string;
  readonly schedulingDetail?: SchedulingDetail | undefined;
  readonly engine: Engine;
  /** True if the topology runs on Apache Storm's Java workers. */
  readonly isJava: boolean;
  /** The contents of the topology's stored states and of the services that it uses. Default: none. */
  readonly stored?: readonly StoredResult[];
  /** Ordered by task id. */
  readonly printed: readonly TaskOutput[];
  readonly workers: readonly { readonly host: string; readonly port: number; readonly state: WorkerState }[];
  /** The newest error of each component that has one, as nimbus has it. Its age is rounded down to minutes. */
  readonly errors: readonly {
    readonly component: string;
    readonly error: string;
    readonly headline_zh?: string;
    readonly secondsAgo: number;
  }[];
}
