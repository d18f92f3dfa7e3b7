/**
 * Tells the built-in state factories how the topology uses a state. The information is attached to the context, so it
 * also reaches a factory that user code has wrapped.
 */

import { type Conf, type TopologyContext, toSystemContext } from "../../storm/topology/index.ts";
import type { StateNode, StateUse } from "../steps/step.ts";
import { countSavedStates } from "./saved-state.ts";

const useByContext = new WeakMap<TopologyContext, StateUse>();

/** Creates a state, and records its use on the context. That is safe because a task creates its states sequentially. */
export async function makeState({ factory, use }: StateNode, conf: Conf, context: TopologyContext): Promise<unknown> {
  useByContext.set(context, use);
  try {
    const savedStates = countSavedStates(context);
    const state = await factory.makeState(conf, context);
    if (use !== "static" && countSavedStates(context) === savedStates)
      toSystemContext(context).savepoints.add({ save: async () => ({ kind: "foreign" }) });
    return state;
  } finally {
    useByContext.delete(context);
  }
}

/** Returns how the state being created is used, or null if user code called the factory directly. */
export function getStateUse(context: TopologyContext): StateUse | null {
  return useByContext.get(context) ?? null;
}
