/** Describes a running topology with everything needed to resubmit it on the other engine. */
import type { StormBase, StormTopology } from "../../src/platform/wire/thrift/index.ts";
import type { Conf, SqliteFile } from "../../src/storm/topology/index.ts";

export interface RunningTopology {
  readonly id: string;
  readonly base: StormBase;
  /** The topology as it was submitted, but with its current number of executors. */
  readonly topology: StormTopology;
  readonly conf: Conf;
  readonly credentials: Readonly<Record<string, string>>;
  /** The SQLite files that store the topology's states. */
  readonly sqliteFiles: readonly SqliteFile[];
}
