/** What the command line lends to a process that runs the user's code. */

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
  /** Takes each line of the standard output, while the code that prints it still runs. */
  capturePrints(onLine: (line: string) => void): void;
  /** Passes each error that nobody has caught to `claim`. If that returns false, the process ends. */
  claimErrors(claim: (thrown: unknown) => boolean): void;
  /** Gets the function for `startLoopWatchdog`. */
  watchLoop(onBlocked: (secs: number) => void): void;
}
