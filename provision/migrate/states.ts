/** Determines what happens to the topologies' states in a migration, before anything is changed. */
import type { SavepointContext } from "../../src/storm/drain/index.ts";
import { canSave } from "../../src/storm/drain/index.ts";
import { type Conf, savepointKeys, stateKeys, topologyHostKey } from "../../src/storm/topology/index.ts";
import { topologyFromThrift } from "../../src/storm/user-code/index.ts";
import { createSite, type Loss, listKeptComponents, listMemoryLoss } from "../index.ts";
import { needsRedisError, needsSavepointError, sameStateNameError } from "./migrate-errors.ts";
import type { ClusterConnection, Migration } from "./migration.ts";
import type { SavedTopology } from "./migration-store.ts";
import { getSubmitStatus } from "./running.ts";
import type { RunningTopology } from "./running-topology.ts";

/**
 * Returns true if the topology is migrated with a savepoint. An inactive topology is not, because restoring the
 * savepoint would activate it.
 */
export function usesSavepoint(
  { takesSavepoints }: Pick<Migration, "takesSavepoints">,
  { base, topology }: RunningTopology,
): boolean {
  return takesSavepoints && getSubmitStatus(base) === "ACTIVE" && canSave(topology);
}

/**
 * Returns the in-memory states that will be lost because no savepoint covers them. Other states and read positions stay
 * where they are stored.
 */
export function findMigrationLosses(
  migration: Pick<Migration, "takesSavepoints">,
  running: readonly RunningTopology[],
): Loss[] {
  return running
    .filter((one) => !usesSavepoint(migration, one))
    .flatMap(({ base, topology, conf }) => listMemoryLoss(base.name, listKeptComponents(topology, conf), false));
}

/**
 * Returns the conf for resubmitting a topology. If its state moves out of SQLite, the conf names the new database and
 * no longer pins the topology to a host. A retry's `--state` overrides the database of the earlier attempt. A rollback
 * without `--state` keeps the original conf.
 */
export function getMigratedConf(
  { stateDatabase, to }: Pick<Migration, "stateDatabase" | "to">,
  { conf, stateMove }: Pick<SavedTopology, "conf" | "stateMove">,
): Conf {
  if (stateMove === undefined || (stateDatabase === undefined && stateMove.engine !== to)) return conf;
  const { [topologyHostKey]: _, ...rest } = conf;
  return { ...rest, [stateKeys.database]: stateDatabase ?? stateMove.database };
}

/**
 * Throws SL-MIGRATE-STATE if a SQLite state would be left behind on its host, or could not move into the
 * database of `--state`.
 */
export function requireMovableStates(migration: Migration, running: readonly RunningTopology[]): void {
  const { context, desiredLayout, stateDatabase, to } = migration;
  const inFiles = running.filter(({ sqliteFiles }) => sqliteFiles.length > 0);
  if (stateDatabase === undefined) {
    const hasSeveralHosts = !createSite(context, desiredLayout).sharesDownloads && desiredLayout.nodes.length > 1;
    if (hasSeveralHosts && inFiles.length > 0) throw needsRedisError(to, inFiles);
    return;
  }
  const unsaved = inFiles.filter((topology) => !usesSavepoint(migration, topology));
  if (unsaved.length > 0) throw needsSavepointError(unsaved.map(({ base }) => base.name));
  const names = running.flatMap((one) => listStateNames(one).map((state) => ({ state, one })));
  for (const [state, owners] of Map.groupBy(names, (each) => each.state)) {
    if (owners.length === 1 || !owners.some(({ one }) => inFiles.includes(one))) continue;
    throw sameStateNameError(
      state,
      owners.map(({ one }) => one.base.name),
    );
  }
}

/** Returns the names of the topology's Trident states that are stored in databases. */
function listStateNames({ topology }: RunningTopology): string[] {
  if (!canSave(topology)) return [];
  return topologyFromThrift(topology).components.flatMap(({ conf }) => (conf[savepointKeys.states] ?? []) as string[]);
}

/** Builds a savepoint context that does not display progress. */
export function toSavepointContext({ context, progress }: Migration, cluster: ClusterConnection): SavepointContext {
  const { transactional, cleanupClient: client } = cluster;
  return { runtime: context.runtime, client, transactional, signal: progress.up.signal, onProgress: () => {} };
}
