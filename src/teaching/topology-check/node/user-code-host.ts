/** The process-level hooks that the command line provides for running user code. */

import type { Conf } from "../../../storm/topology/index.ts";
import type { DrpcCall } from "../runner.ts";

export interface TopologyFile {
  /** An absolute path. */
  readonly file: string;
  readonly args: readonly string[];
  /** Overrides keys of the topology's conf. Default: none. */
  readonly conf?: Conf | undefined;
  /** The input of a DRPC topology. */
  readonly calls: readonly DrpcCall[];
  /** A private folder for the files that the code writes. The check removes it. */
  readonly folder: string;
}

export interface UserCodeHost {
  /** Calls `onLine` synchronously for each line of standard output. */
  capturePrints(onLine: (line: string) => void): void;
  /** Passes each uncaught error to `claim`. If it returns false, the process exits. */
  claimErrors(claim: (thrown: unknown) => boolean): void;
  /** Registers the callback for `startLoopWatchdog`. */
  watchLoop(onBlocked: (secs: number) => void): void;
}
