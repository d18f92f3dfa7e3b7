/** Connects storm-lab's own Trident states with their identities (docs/design/state.md). */
import { claimState, listOwnStates, type StateStore } from "../../../storm/stateful/index.ts";
import { hidePassword, listTridentStates, type SystemContext } from "../../../storm/topology/index.ts";
import { getStateUse } from "./state-use.ts";

/**
 * Does nothing for a state that the task only reads, or that a factory of the user's own makes.
 * `database`: null for a state in memory. Throws like `claimState`.
 */
export async function claimTridentState(
  context: SystemContext,
  name: string,
  database: { readonly address: string; readonly store: StateStore } | null,
): Promise<void> {
  if ((getStateUse(context) ?? "static") === "static" || listTridentStates(context.conf).length === 0) return;
  const named = listOwnStates(context).filter((state) => state.name === name);
  // The user's code may have chosen another address on this host than where it was submitted.
  const state =
    named.find(({ address }) => hidePassword(address) === hidePassword(database?.address ?? null)) ?? named[0];
  if (state !== undefined) await claimState(context, state, database?.store ?? null, 0);
}
