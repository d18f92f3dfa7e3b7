/** Defines the request with which a command checks the files and databases on a host that it cannot access directly. */
import type { ErrorData } from "../../platform/base/index.ts";

export interface ProbeRequest {
  /** The databases to open, each with the key to read. */
  readonly databases: readonly { readonly address: string; readonly key: string }[];
  /** The file patterns to look for. */
  readonly patterns: readonly string[];
}

/**
 * `value`: null if the database lacks the key, or if its file does not exist yet.
 * `error`: a task could not use the database.
 */
export type ProbedDatabase = { readonly value: string | null } | { readonly error: ErrorData };

/** The lists are in the same order as in the request. A null entry means that the result is unknown. */
export interface ProbeResponse {
  readonly databases: readonly (ProbedDatabase | null)[];
  readonly hasFiles: readonly (boolean | null)[];
}

/** Probes a supervisor's host without changing anything. Rejects if the host is unreachable. */
export type DataProbe = (host: string, request: ProbeRequest) => Promise<ProbeResponse>;
