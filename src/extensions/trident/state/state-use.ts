/**
 * Tells storm-lab's own factories what a topology does with the state that they are making.
 * It goes by the context, so it also reaches a factory that user code has wrapped.
 */

import { type Conf, type TopologyContext, toSystemContext } from "../../../storm/topology/index.ts";
import type { StateNode, StateUse } from "../steps/step.ts";
import { countSavedStates } from "./saved-state.ts";

const useByContext = new WeakMap<TopologyContext, StateUse>();

/** A task makes its states one after the other. */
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

/** Returns null if user code has called the factory by itself. */
export function getStateUse(context: TopologyContext): StateUse | null {
  return useByContext.get(context) ?? null;
}
