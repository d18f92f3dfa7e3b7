/** Finds the SQLite files of a topology's last run that a new submission cannot use (docs/design/state.md). */
import { isLoopback } from "../../runtime/index.ts";
import type { TopologyDescription } from "../topology/index.ts";
import {
  type Conf,
  getStateKind,
  isHostAway,
  type SqliteFileRecord,
  stateKeys,
  topologyHostKey,
} from "../topology/states.ts";

export interface EarlierFiles {
  /** The files that the last topology with this name opened. */
  readonly files: readonly SqliteFileRecord[];
  readonly supervisorHosts: readonly string[];
}

export interface MissingState {
  readonly file: SqliteFileRecord;
  /** The different host that the user chose for the topology, or null if it runs on (or waits for) the file's host. */
  readonly chosenHost: string | null;
  readonly supervisorHosts: readonly string[];
}

/**
 * Returns the SQLite files that are lost, or on a host that the new topology cannot use. `conf` is the new topology's
 * conf. A fresh submit does not need the old data, so only files whose host is unavailable count: they block its start.
 */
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

/** Assumes that any Trident database state may use SQLite, because its address is set in code, not in the conf. */
function mayUseSqlite(conf: Conf): boolean {
  if (conf[stateKeys.database] != null) return false;
  const kind = getStateKind(conf);
  return kind === "database" || (kind === "keyed" && conf["topology.state.provider"] === "sqlite");
}
