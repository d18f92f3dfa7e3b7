/** Caches the immutable properties of each topology, because every scheduling round examines all topologies. */

import { getComponentConf, isJavaTopology } from "../../../platform/wire/thrift/index.ts";
import type { ComponentDetails, TopologyDetails } from "../../scheduler/index.ts";
import type { ConfObject } from "../conf-values.ts";
import { buildSystemTopology, getAllComponents, mapTasksToComponents } from "../system-topology.ts";
import type { StoredTopology } from "../topology-store.ts";

export interface TopologyShape {
  /** The cluster's conf, overridden by the topology's. */
  readonly conf: ConfObject;
  /** The component of each task. */
  readonly tasks: ReadonlyMap<number, string>;
  /** The components, sorted by id. Their executors are excluded, because a rebalance changes them. */
  readonly components: readonly Omit<ComponentDetails, "executors">[];
  readonly sharedMemory: TopologyDetails["sharedMemory"];
  readonly isJava: boolean;
}

/** A topology that changes is stored as a new object, so its shape is computed again. */
const known = new WeakMap<StoredTopology, TopologyShape>();

/** `clusterConf` must always be the same. */
export function getTopologyShape(stored: StoredTopology, clusterConf: ConfObject): TopologyShape {
  const found = known.get(stored) ?? buildShape(stored, { ...clusterConf, ...stored.conf });
  known.set(stored, found);
  return found;
}

function buildShape({ topology }: StoredTopology, conf: ConfObject): TopologyShape {
  const { spouts, component_to_shared_memory: shares, shared_memory } = topology;
  const all = [...getAllComponents(buildSystemTopology(conf, topology))].sort(([a], [b]) => (a < b ? -1 : 1));
  const components = all.map(([id, component]) => {
    const shared = shares?.get(id);
    return {
      id,
      kind: spouts.has(id) ? ("spout" as const) : ("bolt" as const),
      inputs: component.common.inputs.map(([input, grouping]) => ({
        componentId: input.componentId,
        shuffle: grouping.shuffle !== undefined || grouping.local_or_shuffle !== undefined,
      })),
      conf: getComponentConf(component),
      ...(shared === undefined ? {} : { sharedMemory: [...shared] }),
    };
  });
  const memory = [...(shared_memory ?? [])].map(
    ([name, { on_heap = 0, off_heap_worker = 0, off_heap_node = 0 }]) =>
      [name, { onHeap: on_heap, offHeapWorker: off_heap_worker, offHeapNode: off_heap_node }] as const,
  );
  const sharedMemory = shared_memory === undefined ? undefined : Object.fromEntries(memory);
  return {
    conf,
    tasks: mapTasksToComponents(conf, topology),
    components,
    sharedMemory,
    isJava: isJavaTopology(topology),
  };
}
