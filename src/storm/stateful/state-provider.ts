/** Opens the store of a stateful bolt's task, and finds the task's state in it. */
import type { Conf, SystemContext } from "../topology/index.ts";
import { getStateAddress, homeVariable } from "./identity/state-address.ts";
import { openStateDatabase } from "./state-database.ts";
import { enterGeneration } from "./state-generation.ts";
import { MemoryStore, type StateStore } from "./state-store.ts";

/**
 * Returns the name of this task's state in the store. It holds the topology's name, its generation and the task's
 * index, so a topology that is submitted again finds its states. Storm uses the task's id, which changes with the
 * number of ackers, and so with the number of workers.
 */
export async function findState(store: StateStore, context: SystemContext): Promise<string> {
  return `${await enterGeneration(store, context)}${context.thisComponentId}#${context.thisTaskIndex}`;
}

/** Throws SL-STATEFUL-PROVIDER and SL-DATABASE-… errors. */
export async function openStateStore(conf: Conf, context: SystemContext): Promise<StateStore> {
  const address = getStateAddress(conf, homeVariable, context.topologyName);
  if (address === null) return new MemoryStore();
  const database = await openStateDatabase(context, address);
  context.addFailureCleanup(() => database.close());
  return database;
}
