/**
 * Tests the databases and source files of a topology on the hosts where its tasks may start, before anything is
 * stopped.
 */
import { fromErrorData, hiddenText, isStormLabError, type StormLabError } from "../../../platform/base/index.ts";
import { isLoopback } from "../../../runtime/index.ts";
import { parseIdentity, type StateIdentity, type StateSpec, toSqliteFileKey } from "../../stateful/identity/index.ts";
import { type ComponentSpec, type DataProbe, isSameMachine, type SqliteFile, stateKeys } from "../../topology/index.ts";
import { filesElsewhereError, unusableDatabaseError } from "./errors.ts";
import type { Placement } from "./placement.ts";

export interface ProbedState {
  /** The identity in the state's database: null if there is none, undefined if no host could check. */
  readonly stored: StateIdentity | null | undefined;
  /** Why a task could not use the database. */
  readonly databaseError?: StormLabError;
  /** Why a host could not be probed. */
  readonly hostError?: StormLabError;
}

/** `files` are the SQLite files whose hosts are recorded in ZooKeeper. */
export async function probeState(
  probe: DataProbe,
  placement: Placement,
  state: StateSpec,
  files: readonly (SqliteFile & { readonly isLost?: boolean })[],
): Promise<ProbedState> {
  const { database: address, identityKey: key } = state;
  if (address === null) return { stored: null };
  if (address.includes(hiddenText)) return { stored: undefined };
  const fileKey = toSqliteFileKey(address, placement.topologyName);
  const file = files.find((each) => each.key === fileKey);
  const dataHost = placement.chosenHost ?? file?.host;
  const hosts = listMachines(placement).filter((host) => isSameMachine(host, dataHost ?? host));
  // The file was deleted when its host was removed from the cluster.
  if (file?.isLost === true && hosts.length === 0) return { stored: null };
  const probeHost = async (host: string): Promise<ProbedState> => {
    try {
      const [found] = (await probe(host, { databases: [{ address, key }], patterns: [] })).databases;
      if (found == null) return { stored: undefined };
      if ("value" in found) return { stored: parseIdentity(found.value) };
      return { stored: undefined, databaseError: unusableDatabaseError(state, host, fromErrorData(found.error)) };
    } catch (error) {
      if (!isStormLabError(error) || error.code === "SL-DATA-FORMAT") throw error;
      return { stored: undefined, hostError: error };
    }
  };
  const all = await Promise.all(hosts.map(probeHost));
  const known = all.map(({ stored }) => stored).filter((stored) => stored !== undefined);
  const failed =
    all.find((each) => each.databaseError !== undefined) ?? all.find((each) => each.hostError !== undefined);
  return { ...failed, stored: known.find((stored) => stored !== null) ?? known[0] };
}

/**
 * Throws SL-DATA-ELSEWHERE if a restored spout may start on a host that lacks its files, and cannot move to them.
 * `savedHosts` are the hosts that read the files when the savepoint was taken. Rejects like `probe`.
 */
export async function requireSourceFiles(
  probe: DataProbe,
  placement: Placement,
  components: readonly ComponentSpec[],
  savedHosts: readonly string[],
): Promise<void> {
  const { chosenHost, followsFiles } = placement;
  const patterns = components.flatMap(({ conf }) => (conf[stateKeys.files] ?? []) as string[]);
  const hosts = listMachines(placement).filter((host) => !isLoopback(host));
  const goneHosts = chosenHost === null ? savedHosts.filter((host) => !isLoopback(host) && !hosts.includes(host)) : [];
  const movesToFiles = followsFiles && chosenHost === null && savedHosts.every((host) => hosts.includes(host));
  if (patterns.length === 0 || movesToFiles) return;
  const responses = await Promise.all(hosts.map((host) => probe(host, { databases: [], patterns })));
  for (const [index, pattern] of patterns.entries()) {
    const listHosts = (hasFiles: boolean) => hosts.filter((_, at) => responses[at]?.hasFiles[index] === hasFiles);
    const lacking = listHosts(false).filter((host) => host === (chosenHost ?? host));
    const [dataHost] = [...listHosts(true), ...goneHosts];
    if (lacking.length > 0 && dataHost !== undefined) throw filesElsewhereError(placement, pattern, dataHost, lacking);
  }
}

/** Returns one host for each machine. */
function listMachines({ hosts }: Placement): string[] {
  return hosts.filter((host, index) => hosts.findIndex((other) => isSameMachine(host, other)) === index).sort();
}
