/** Gives the views the readable names of a topology's components. */
import type { UiNames } from "../../storm/client/index.ts";
import { ComponentNames } from "../../storm/client/ui-snapshot.ts";
import { encodePathPart, useQuery } from "./client.ts";
import { useMemo } from "./view.ts";

/** Names never change, but the daemon has none while nimbus is away. */
const everyMs = 10_000;

/** Returns null until the daemon has answered or failed, so that no view shows the ids for a moment. */
export function useComponentNames(topologyId: string): ComponentNames | null {
  const { value, failure } = useQuery<UiNames>(`storm-lab/topology/${encodePathPart(topologyId)}/names`, everyMs);
  return useMemo(
    () => (value === null && failure === null ? null : new ComponentNames(value?.components)),
    [value, failure],
  );
}
