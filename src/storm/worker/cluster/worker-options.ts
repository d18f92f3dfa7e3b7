/** The options of a cluster's worker. */

import type { StormTopology as ThriftTopology } from "../../../platform/wire/thrift/index.ts";
import type { openRotatingFile, Runtime } from "../../../runtime/index.ts";
import type { StormConf } from "../../conf/index.ts";
import type { LoadedCode } from "../../user-code/index.ts";
import type { WorkerSlot } from "./registration.ts";
import type { WorkerLog } from "./worker-log.ts";

export interface StartWorkerOptions {
  readonly runtime: Runtime;
  /** The same conf that the supervisor has. */
  readonly conf: StormConf;
  readonly slot: WorkerSlot;
  /** Default: imports the files that the supervisor has unpacked. */
  readonly loadCode?: LoadCode;
  /** Gets log levels and threads. Default: none. */
  readonly log?: WorkerLog;
  /** Opens the files of debugged tuples. Default: they are not written. */
  readonly openFile?: typeof openRotatingFile;
  /** True means that it tells its published values to the supervisor, on a free port of loopback. Default: false. */
  readonly servesResults?: boolean;
  /** Which program listens there, in words; null: it cannot be found out. Default: nobody looks. */
  readonly portHolder?: PortHolder;
}

export type PortHolder = (host: string, port: number) => Promise<string | null>;

/** `directory`: the topology's folder in `stormdist`. */
export type LoadCode = (runtime: Runtime, directory: string, topology: ThriftTopology) => Promise<LoadedCode>;
