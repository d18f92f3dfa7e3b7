/** The first thread of a worker and its further threads exchange these messages. Tuples go through rings instead. */
import {
  type ErrorData,
  fromErrorData,
  getErrorMessage,
  isStormLabError,
  toErrorData,
} from "../../../platform/base/index.ts";
import type { StormTopology as ThriftTopology } from "../../../platform/wire/thrift/index.ts";
import type { LogLevel } from "../../../runtime/index.ts";
import type { ExecutorRange, TaskCounters, WorkerIdentity } from "../../executor/index.ts";
import type { Conf, TransactionalState, TupleStep } from "../../topology/index.ts";
import type { RingMemory } from "../../transport/index.ts";
import type { Hang } from "../hangs.ts";
import type { ThreadMemory } from "../memory-watch.ts";
import type { WorkerReport } from "../results.ts";
import type { LocalProgress, TasksByWorker } from "../worker.ts";

/** A file with its arguments, or a folder in `stormdist`. `conf` overrides the topology's own. */
export type ThreadCode = { readonly conf: Conf } & (
  | { readonly file: string; readonly args: readonly string[] }
  | { readonly directory: string; readonly topology: ThriftTopology }
);

export interface ThreadSpec {
  readonly code: ThreadCode;
  readonly identity: Omit<WorkerIdentity, "transactional">;
  readonly executors: readonly ExecutorRange[];
  /** The tasks of each thread. Thread 0 stands for the other workers, too. */
  readonly assignment: TasksByWorker;
  readonly thread: number;
  readonly memory: RingMemory;
  readonly hangSecs: number;
  /** True: somebody takes what debugging shows. */
  readonly isWatched: boolean;
}

export interface ThreadState {
  readonly started: boolean;
  readonly active: boolean;
  /** The sampled share of each component's emits, in percent. */
  readonly debug: ReadonlyMap<string, number>;
}

export interface ThreadInfo {
  /** The share of the last second that the thread has worked, from 0 to 1. */
  readonly busy: number;
  /** The tasks of the user's components. */
  readonly tasks: readonly number[];
}

export interface ThreadResponse {
  readonly progress: LocalProgress;
  readonly counters: readonly TaskCounters[];
  readonly report: WorkerReport;
  /** How long the thread has worked on the values in the report. */
  readonly readMs: number;
  readonly facts: ThreadInfo;
}

export type ToThread =
  | { readonly type: "load"; readonly order: ThreadSpec }
  | { readonly type: "open" | "abandon" | "stop" | "ask-progress" }
  | { readonly type: "state"; readonly state: ThreadState }
  /** `entriesMax` is null when the published values are not wanted. */
  | { readonly type: "ask"; readonly round: number; readonly entriesMax: number | null }
  | { readonly type: "ask-memory"; readonly round: number; readonly collectsGarbage: boolean }
  | { readonly type: "let-go"; readonly depth: number }
  | { readonly type: "last-ticks"; readonly depth: number }
  | { readonly type: "returned"; readonly call: number; readonly value?: unknown; readonly thrown?: Thrown };

export type FromThread =
  /** `variable`: the first one that a module keeps outside its classes, with its place. `call`: the first that needs the first thread. */
  | { readonly type: "loaded"; readonly variable: string | null; readonly call: string | null }
  | { readonly type: "opened" | "stopped" | "stuck" | "unstuck" }
  | { readonly type: "progress"; readonly progress: LocalProgress }
  | { readonly type: "answer"; readonly round: number; readonly results: boolean; readonly response: ThreadResponse }
  | { readonly type: "memory"; readonly round: number; readonly memory: readonly ThreadMemory[] }
  /** `taskId` is null when no task is to blame. */
  | { readonly type: "failed" | "reported"; readonly taskId: number | null; readonly thrown: Thrown }
  | { readonly type: "problem"; readonly error: ErrorData }
  | { readonly type: "hung"; readonly hang: Hang }
  /** `speaker`: Storm's name for the executor whose code ran. */
  | {
      readonly type: "said";
      readonly speaker: string | null;
      readonly to: LogLevel | "stdout" | "stderr";
      readonly line: string;
    }
  | { readonly type: "event"; readonly line: string }
  | { readonly type: "step"; readonly step: TupleStep }
  | {
      readonly type: "call";
      readonly call: number;
      readonly method: keyof TransactionalState;
      readonly args: readonly unknown[];
    };

/** A thrown value as plain data. A structured copy would lose an error's name, and refuse some values. */
export type Thrown =
  | { readonly own: ErrorData; readonly stack: string }
  | { readonly name: string; readonly message: string; readonly stack: string }
  | { readonly value: unknown };

export function thrownToData(thrown: unknown): Thrown {
  if (isStormLabError(thrown)) return { own: toErrorData(thrown), stack: String(thrown.stack) };
  if (thrown instanceof Error)
    return { name: String(thrown.name), message: getErrorMessage(thrown), stack: String(thrown.stack) };
  return { value: ["object", "function", "symbol"].includes(typeof thrown) ? getErrorMessage(thrown) : thrown };
}

export function thrownFromData(data: Thrown): unknown {
  if ("value" in data) return data.value;
  return "own" in data
    ? Object.assign(fromErrorData(data.own), { stack: data.stack })
    : Object.assign(new Error(), data);
}
