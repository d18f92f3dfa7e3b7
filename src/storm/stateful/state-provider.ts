/** Opens the store of a stateful bolt's task, and finds the task's state in it. */
import {
  type Conf,
  getStateIdentitiesPath,
  isLocalRun,
  resolveStatePath,
  type SystemContext,
  ZnodeStore,
} from "../topology/index.ts";
import { getStateAddress, homeVariable, providerKey, replaceSqliteAddress } from "./identity/state-address.ts";
import { openStateDatabase } from "./state-database.ts";
import { enterGeneration } from "./state-generation.ts";
import { MemoryStore, type StateStore } from "./state-store.ts";

export interface TaskStore {
  readonly kind: "default" | "memory" | "database";
  readonly store: StateStore;
  /**
   * The prefix of the task's keys. In a database it holds the topology's name, its generation and the task's index, so
   * a topology that is submitted again finds its states. Storm uses the task's id, which changes with the number of
   * ackers, and so with the number of workers.
   */
  readonly name: string;
  /** The generation in a database. */
  readonly generation: number;
}

/** Throws SL-STATEFUL-PROVIDER, SL-STATE-MISMATCH and SL-DATABASE-… errors. */
export async function openTaskStore(conf: Conf, context: SystemContext): Promise<TaskStore> {
  const { topologyName, thisComponentId, thisTaskIndex } = context;
  const name = `${thisComponentId}#${thisTaskIndex}`;
  if (conf[providerKey] === "memory") return { kind: "memory", store: new MemoryStore(), name, generation: 0 };
  const address = getStateAddress(conf, homeVariable, topologyName);
  // The SQLite file in storm-lab's folder belongs to the clusters.
  if (address === null || (isLocalRun(context) && replaceSqliteAddress(address, conf).includes(homeVariable))) {
    const path = `${getStateIdentitiesPath(topologyName)}/${encodeURIComponent(thisComponentId)}/store-${thisTaskIndex}`;
    const store = new ZnodeStore(context.runtime, context.transactional, resolveStatePath(context, path));
    return { kind: "default", store, name, generation: 0 };
  }
  const store = await openStateDatabase(context, address);
  context.addFailureCleanup(() => store.close());
  const { generation, prefix } = await enterGeneration(store, context);
  return { kind: "database", store, name: prefix + name, generation };
}
