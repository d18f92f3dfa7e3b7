/** Connects storm-lab's own Trident states with their identities (docs/design/state.md). */
import {
  claimState,
  listOwnStates,
  type OpenedState,
  type StateStore,
  withoutSnapshot,
} from "../../storm/stateful/index.ts";
import { hidePassword, listTridentStates, type SystemContext } from "../../storm/topology/index.ts";
import { getStateUse } from "./state-use.ts";

/**
 * Claims the state's identity, except for read-only and custom states. `database` is null for an in-memory state.
 * Throws the same errors as `claimState`.
 */
export async function claimTridentState(
  context: SystemContext,
  name: string,
  database: { readonly address: string; readonly store: StateStore } | null,
): Promise<OpenedState> {
  if ((getStateUse(context) ?? "static") === "static" || listTridentStates(context.conf).length === 0)
    return withoutSnapshot;
  const named = listOwnStates(context).filter((state) => state.name === name);
  // User code may compute a different address on this host than on the submitting host.
  const state =
    named.find(({ address }) => hidePassword(address) === hidePassword(database?.address ?? null)) ?? named[0];
  return state === undefined ? withoutSnapshot : claimState(context, state, database?.store ?? null, 0);
}
