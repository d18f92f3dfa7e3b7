/**
 * A command reaches neither the hosts' disks nor, perhaps, their Redis.
 * So it asks each host what a task would find there.
 */
import type { ErrorData } from "../../platform/base/index.ts";

export interface ProbeRequest {
  /** Each database is opened, and its key is read. */
  readonly databases: readonly { readonly address: string; readonly key: string }[];
  /** Patterns of files. */
  readonly patterns: readonly string[];
}

/**
 * `value`: null if the database lacks the key, or if its file does not exist yet.
 * `error`: a task could not use the database.
 */
export type ProbedDatabase = { readonly value: string | null } | { readonly error: ErrorData };

/** The lists have the order of the request. Null means that it could not be found out. */
export interface ProbeResponse {
  readonly databases: readonly (ProbedDatabase | null)[];
  readonly hasFiles: readonly (boolean | null)[];
}

/** `host`: a supervisor's. It changes nothing, and rejects if the host cannot be asked. */
export type DataProbe = (host: string, request: ProbeRequest) => Promise<ProbeResponse>;
