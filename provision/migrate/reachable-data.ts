/** Checks that the topologies' databases and source files will be reachable from the target engine. */

import { canSave } from "../../src/storm/drain/index.ts";
import { listStates } from "../../src/storm/stateful/identity/index.ts";
import { probeState, requireSourceFiles, resolveComponents } from "../../src/storm/submit/index.ts";
import { type DataProbe, stateKeys } from "../../src/storm/topology/index.ts";
import { topologyFromThrift } from "../../src/storm/user-code/index.ts";
import { createSite } from "../index.ts";
import type { Migration } from "./migration.ts";
import type { RunningTopology } from "./running-topology.ts";

/** Throws SL-DATA-ELSEWHERE, and the errors of a database or a host that does not answer. */
export async function requireReachableData(migration: Migration, running: readonly RunningTopology[]): Promise<void> {
  const { context, layout, to, stateDatabase } = migration;
  const site = createSite(context, layout);
  const probe: DataProbe = (host, request) => site.probeData(host, request);
  const hosts = layout.nodes
    .filter(({ name }) => layout.daemons.some(({ role, node }) => role === "supervisor" && node === name))
    .map(({ address }) => address);
  for (const { base, topology, conf, sqliteFiles } of running) {
    if (!canSave(topology)) continue;
    const moved = stateDatabase !== undefined && sqliteFiles.length > 0 ? { [stateKeys.database]: stateDatabase } : {};
    const components = resolveComponents(topologyFromThrift(topology), { ...layout.spec.storm, ...conf, ...moved });
    const placement = { topologyName: base.name, hosts, chosenHost: null, followsFiles: to === "storm-lab" };
    await requireSourceFiles(probe, placement, components, []);
    for (const state of listStates(base.name, components)) {
      const { databaseError, hostError } = await probeState(probe, placement, state, sqliteFiles);
      const error = databaseError ?? hostError;
      if (error !== undefined) throw error;
    }
  }
}
