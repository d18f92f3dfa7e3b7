/** Gives the views the readable names of a topology's components. */
import type { UiNames } from "../../storm/client/index.ts";
import { ComponentNames } from "../../storm/client/ui-snapshot.ts";
import { encodePathPart, useQuery } from "./client.ts";
import { useMemo } from "./view.ts";

/** Names never change, but they are polled because they are unavailable while nimbus is down. */
const everyMs = 10_000;

/** Returns null until the request has completed, so that views do not briefly flash the raw ids. */
export function useComponentNames(topologyId: string): ComponentNames | null {
  const { value, failure } = useQuery<UiNames>(`storm-lab/topology/${encodePathPart(topologyId)}/names`, everyMs);
  return useMemo(
    () => (value === null && failure === null ? null : new ComponentNames(value?.components)),
    [value, failure],
  );
}
