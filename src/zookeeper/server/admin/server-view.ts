/** The parts of a ZooKeeper server that the four-letter words and the monitoring values report on. */
import type { Zxid } from "../../../platform/wire/zookeeper/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import type { ZooConfig } from "../config/config.ts";
import type { Database } from "../disk/database.ts";
import type { Connection } from "../requests/connection.ts";
import type { Role } from "../role.ts";
import type { DataTree } from "../tree/data-tree.ts";
import type { WatchTable } from "../tree/watch-table.ts";
import type { ServerStats } from "./server-stats.ts";

export interface ServerView {
  readonly runtime: Runtime;
  readonly config: ZooConfig;
  readonly serverId: number;
  readonly clientPort: number | null;
  readonly ensembleLines: readonly string[];
  readonly startedMs: number;
  /** Null while the server is looking for a leader. */
  readonly role: Role | null;
  readonly database: Database;
  readonly tree: DataTree;
  readonly lastZxid: Zxid;
  readonly watches: WatchTable;
  readonly connections: ReadonlySet<Connection>;
  /** The command `srst` replaces it. */
  stats: ServerStats;
  /** The command `stmk` sets it. */
  traceMask: number;
  listConnectionDeadlines(): { readonly connection: Connection; readonly inMs: number }[];
}
