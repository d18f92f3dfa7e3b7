/** Finds the SQLite files of a topology's last run with which a submit cannot go on (docs/decisions/097). */
import { isLoopback, type Runtime, withTimeout } from "../../runtime/index.ts";
import type { NimbusClient } from "../client/index.ts";
import type { TopologyDescription } from "../topology/index.ts";
import {
  type Conf,
  getStateKind,
  isFileOfTopology,
  isHostAway,
  listAllSqliteFiles,
  type SqliteFileRecord,
  stateKeys,
  type TransactionalState,
  topologyHostKey,
} from "../topology/states.ts";

export interface EarlierFiles {
  /** The files that a topology of the same name has opened last. */
  readonly files: readonly SqliteFileRecord[];
  readonly supervisorHosts: readonly string[];
}

export interface MissingState {
  readonly file: SqliteFileRecord;
  /** The other host that the user has chosen for the topology. Null: it runs on the file's host, or waits for it. */
  readonly chosenHost: string | null;
  readonly supervisorHosts: readonly string[];
}

/** A client may reach nimbus, but not ZooKeeper. */
export const zooKeeperTimeoutMs = 2000;

/** Call it before the submit, since new tasks change the records. It finds nothing on one machine, or if ZooKeeper does not answer. */
export async function fetchEarlierFiles(
  {
    runtime,
    client,
    transactional: state,
  }: { runtime: Runtime; client: NimbusClient; transactional?: TransactionalState },
  name: string,
  { components }: TopologyDescription,
): Promise<EarlierFiles> {
  const none = { files: [], supervisorHosts: [] };
  const hasState = components.some(
    ({ conf }) => conf[stateKeys.kind] === "keyed" || conf[stateKeys.kind] === "database",
  );
  if (state === undefined || !hasState) return none;
  const supervisorHosts = (await client.calls.getClusterInfo()).supervisors.map(({ host }) => host);
  if (supervisorHosts.length > 0 && supervisorHosts.every(isLoopback)) return none;
  const all = await withTimeout(runtime.timers, zooKeeperTimeoutMs, listAllSqliteFiles(state), () => []).catch(
    () => [],
  );
  return { files: all.filter((file) => isFileOfTopology(file, name)), supervisorHosts };
}

/** `conf`: the new topology's, as nimbus has it. A fresh submit needs no state, but it still waits for the host of its file. Pure. */
export function findMissingStates(
  { files, supervisorHosts }: EarlierFiles,
  { components }: Pick<TopologyDescription, "components">,
  conf: Conf,
  isFresh: boolean,
): MissingState[] {
  if (!components.some((each) => mayUseSqlite({ ...conf, ...each.conf }))) return [];
  const host = conf[topologyHostKey];
  return files.flatMap((file) => {
    const chosenHost = typeof host === "string" && host !== file.host && !isLoopback(file.host) ? host : null;
    const waits = chosenHost === null && isHostAway(file, supervisorHosts);
    const lacksState = !isFresh && (file.isLost || chosenHost !== null);
    return waits || lacksState ? [{ file, chosenHost, supervisorHosts }] : [];
  });
}

/** Only Trident's code knows the database of its states. */
function mayUseSqlite(conf: Conf): boolean {
  if (conf[stateKeys.database] != null) return false;
  const kind = getStateKind(conf);
  return kind === "database" || (kind === "keyed" && conf["topology.state.provider"] === "sqlite");
}
