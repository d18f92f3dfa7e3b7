/** What ZooKeeper knows about the SQLite files of states: the host of each, and the topology that has opened it last. */
import type { TransactionalState } from "./transactional-state.ts";

const root = "sqlite-files";

export interface SqliteFile {
  /** The path, or `~/TOPOLOGY` for the default file of a topology's stateful bolts. */
  readonly key: string;
  readonly host: string;
}

/** The node has the children `host` and `topology`. */
export function getSqliteFilePath(key: string): string {
  return `${root}/${encodeURIComponent(key)}`;
}

/** Returns the files that this topology has opened last. */
export async function listSqliteFiles(state: TransactionalState, topologyId: string): Promise<SqliteFile[]> {
  const files: SqliteFile[] = [];
  for (const name of await state.list(root)) {
    if ((await state.get(`${root}/${name}/topology`)) !== topologyId) continue;
    files.push({ key: decodeURIComponent(name), host: (await state.get(`${root}/${name}/host`)) ?? "" });
  }
  return files;
}
