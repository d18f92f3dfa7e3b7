/** Finds the SQLite files of a topology's last run with which a submit cannot go on (docs/design/state.md). */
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
  /** The files that a topology of the same name has opened last. */
  readonly files: readonly SqliteFileRecord[];
  readonly supervisorHosts: readonly string[];
}

export interface MissingState {
  readonly file: SqliteFileRecord;
  /**
   * The other host that the user has chosen for the topology.
   * Null means that it runs on the file's host, or waits for it.
   */
  readonly chosenHost: string | null;
  readonly supervisorHosts: readonly string[];
}

/** `conf`: the new topology's. A fresh submit needs no state, but it still waits for the host of its file. Pure. */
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
