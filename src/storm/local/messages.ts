/** A local run and its worker processes exchange these messages over the channel between parent and child. */
import type { ErrorData } from "../../platform/base/index.ts";
import type { Conf } from "../topology/index.ts";
import type { LocalProgress, MemoryProblem, WorkerReport } from "../worker/index.ts";

/** A local run names a call that has lasted this long. */
export const hangSecs = 5;

export interface WorkerSpec {
  readonly file: string;
  readonly args: readonly string[];
  readonly topologyId: string;
  /** Overrides the topology's own conf. */
  readonly conf: Conf;
  /** The limit that the user has set for each worker. */
  readonly memoryLimitMb: number | null;
  readonly workers: number;
  readonly worker: number;
}

export type ToWorker =
  | { readonly type: "load"; readonly order: WorkerSpec }
  | { readonly type: "connect"; readonly addresses: readonly string[] }
  | { readonly type: "start" }
  | { readonly type: "ask-progress"; readonly round: number }
  | { readonly type: "ask-report"; readonly round: number; readonly results: boolean; readonly entriesMax: number }
  | { readonly type: "let-go"; readonly depth: number }
  | { readonly type: "last-ticks"; readonly depth: number }
  | { readonly type: "stop" };

export type FromWorker =
  | { readonly type: "listening"; readonly address: string }
  | { readonly type: "opened" }
  | { readonly type: "progress"; readonly round: number; readonly progress: LocalProgress }
  | { readonly type: "report"; readonly round: number; readonly report: WorkerReport }
  | { readonly type: "memory-low"; readonly problem: MemoryProblem }
  | { readonly type: "reported"; readonly error: ErrorData }
  | { readonly type: "failed"; readonly error: ErrorData };
