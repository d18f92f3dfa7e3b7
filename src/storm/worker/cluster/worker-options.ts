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
  /** The log that receives level changes and thread names. Default: none. */
  readonly log?: WorkerLog;
  /** Opens the files for debug events and tuple traces. By default they are not written. */
  readonly openFile?: typeof openRotatingFile;
  /** If true, the worker serves its published values to the supervisor on a free loopback port. Default: false. */
  readonly servesResults?: boolean;
  /** Describes the program that is using a port, or returns null if unknown. By default no lookup is made. */
  readonly portHolder?: PortHolder;
}

export type PortHolder = (host: string, port: number) => Promise<string | null>;

/** `directory`: the topology's folder in `stormdist`. */
export type LoadCode = (runtime: Runtime, directory: string, topology: ThriftTopology) => Promise<LoadedCode>;
