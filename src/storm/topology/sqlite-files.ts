/** Records in ZooKeeper the host of each SQLite state file, and the last topology that opened it. */
import { isLoopback } from "../../runtime/index.ts";
import { topologyHostKey } from "./data-host.ts";
import { parseTopologyName } from "./topology-id.ts";
import type { TransactionalState } from "./transactional-state.ts";

const root = "sqlite-files";

export interface SqliteFile {
  /** The path, or `~/TOPOLOGY` for the default file of a topology's stateful bolts. */
  readonly key: string;
  readonly host: string;
}

export interface SqliteFileRecord extends SqliteFile {
  /** The id of the last topology that opened the file. It may no longer be running. */
  readonly topologyId: string;
  /** True if storm-lab has deleted the file along with its machine, and no topology has created a new one since. */
  readonly isLost: boolean;
}

/**
 * Returns the znode that describes a SQLite file. Its children are `host`, `topology` and `lost`. `lost` holds the id
 * of the topology whose file was deleted.
 */
export function getSqliteFilePath(key: string): string {
  return `${root}/${encodeURIComponent(key)}`;
}

/** Returns every file that a topology has opened. */
export async function listAllSqliteFiles(state: TransactionalState): Promise<SqliteFileRecord[]> {
  const read = async (name: string): Promise<SqliteFileRecord[]> => {
    const get = (child: string) => state.get(`${root}/${name}/${child}`);
    const [host, topologyId, lost] = await Promise.all([get("host"), get("topology"), get("lost")]);
    if (topologyId === null) return [];
    return [{ key: decodeURIComponent(name), host: host ?? "", topologyId, isLost: lost === topologyId }];
  };
  return (await Promise.all((await state.list(root)).map(read))).flat();
}

/** Returns the files whose most recent user is this topology. */
export async function listSqliteFiles(state: TransactionalState, topologyId: string): Promise<SqliteFile[]> {
  const own = (await listAllSqliteFiles(state)).filter((file) => file.topologyId === topologyId);
  return own.map(({ key, host }) => ({ key, host }));
}

/**
 * Records that the file was deleted. The mark no longer applies when another topology opens a new file in its place.
 */
export function markSqliteFileLost(state: TransactionalState, { key, topologyId }: SqliteFileRecord): Promise<void> {
  return state.set(`${getSqliteFilePath(key)}/lost`, topologyId);
}

/** Returns true if the file was last opened by a topology with this name. */
export function isFileOfTopology({ topologyId }: SqliteFileRecord, name: string): boolean {
  return parseTopologyName(topologyId) === name;
}

/** Returns true if no supervisor runs on the file's machine. Always false for a single-machine cluster. */
export function isHostAway({ host }: SqliteFile, supervisorHosts: readonly string[]): boolean {
  return !isLoopback(host) && !supervisorHosts.includes(host);
}

/** Returns the files on unavailable hosts that keep a topology from starting. `host` is `storm-lab.topology.host`. */
export function findAwaitedFiles(
  files: readonly SqliteFileRecord[],
  topology: { readonly id: string; readonly name: string; readonly host?: unknown },
  supervisorHosts: readonly string[],
): SqliteFileRecord[] {
  const isOwn = (file: SqliteFileRecord) =>
    file.topologyId === topology.id || (isFileOfTopology(file, topology.name) && file.host === topology.host);
  return files.filter((file) => isOwn(file) && isHostAway(file, supervisorHosts));
}

/**
 * Returns the `submit` options for running a topology without its SQLite file, either fresh or from a savepoint. Both
 * pin the topology to a host, because tasks take that as the user's consent to abandon the file.
 */
export function formatRecoveryOptions(
  { host }: SqliteFile,
  supervisorHosts: readonly string[],
): Readonly<Record<"fresh" | "restore", string>> {
  const target = supervisorHosts.includes(host) ? host : (supervisorHosts.toSorted()[0] ?? "HOST");
  // Use `--conf` and not `-c`, because short options after the file name are passed to the user's program.
  const conf = `--conf ${topologyHostKey}=${target}`;
  return { fresh: `--replace --fresh ${conf}`, restore: `--replace --from FILE ${conf}` };
}

/** Formats the file's path for display. The default file is in storm-lab's folder on its host. */
export function formatSqliteFile({ key }: Pick<SqliteFile, "key">, home = "$STORM_LAB_HOME"): string {
  return key.startsWith("~/") ? `${home}/state/${key.slice(2)}.db` : key;
}

/** Describes a file that is lost, or whose host is unavailable. */
export function describeMissingFile(name: string, file: SqliteFileRecord): Readonly<Record<"en" | "zh", string>> {
  const { host } = file;
  const path = formatSqliteFile(file);
  if (file.isLost)
    return {
      en: `${name}: the state is lost because ${path} was deleted along with ${host}`,
      zh: `${name}：状态已丢失，因为 ${path} 已随 ${host} 一起删除`,
    };
  return {
    en:
      `${name}: the state in ${path} is unavailable while no supervisor is running on ${host}. If that host does not ` +
      "come back, the state is lost",
    zh: `${name}：${host} 上未运行 supervisor，因此无法访问 ${path} 中的状态。如果该主机无法恢复，状态将丢失`,
  };
}
