/** Finds topologies by the names that users give them. Ids have the form `name-<counter>-<second>`. */

import { NotAliveException, type StormBase } from "../../platform/wire/thrift/index.ts";
import type { ClusterState } from "../cluster-state/index.ts";

/** Returns topologies of every status, because a topology that is being killed still holds its name. */
export async function readTopologyBases(state: ClusterState): Promise<Map<string, StormBase>> {
  return new Map(
    [...(await state.getStormBases())].flatMap(([id, base]) => (base === null ? [] : [[id, base] as const])),
  );
}

/** Returns the id, or null when no topology has that name. */
export async function findTopology(state: ClusterState, name: string): Promise<string | null> {
  for (const id of await state.listTopologyIds()) {
    if (id.startsWith(`${name}-`) && (await state.getStormBase(id))?.name === name) return id;
  }
  return null;
}

/** Throws NotAliveException. */
export async function resolveTopologyId(state: ClusterState, name: string): Promise<string> {
  const id = await findTopology(state, name);
  if (id === null) throw notAliveError(name);
  return id;
}

export function notAliveError(nameOrId: string): Error {
  return NotAliveException.error({ msg: `${nameOrId} is not alive` });
}
