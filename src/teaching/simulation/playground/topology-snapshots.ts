/** Takes snapshots of a simulated cluster's word-count topologies: each task's location and in-memory state. */
import type { StormBase } from "../../../platform/wire/thrift/index.ts";
import { parseTopologyName } from "../../../storm/topology/index.ts";
import type { WorkerProcess } from "../simulated-cluster.ts";
import { wordCountComponents } from "../word-count.ts";
import type { TaskSnapshot, TopologySnapshot } from "./messages.ts";

/** Returns a snapshot of each topology. `topologies` contains the ones stored in ZooKeeper, keyed by id. */
export function snapshotTopologies(
  topologies: ReadonlyMap<string, StormBase>,
  workers: readonly WorkerProcess[],
): TopologySnapshot[] {
  return [...topologies].map(([id, { component_executors: executors }]) => ({
    name: parseTopologyName(id),
    components: wordCountComponents.map((component) => {
      const tasks = workers
        .filter(({ topologyId }) => topologyId === id)
        .flatMap((worker) => snapshotTasks(worker, component.id));
      const missing = (executors?.get(component.id) ?? 0) - new Set(tasks.map(({ task }) => task)).size;
      return { ...component, tasks: tasks.sort((a, b) => a.task - b.task), missing: Math.max(0, missing) };
    }),
  }));
}

function snapshotTasks({ host, port, process, tasks }: WorkerProcess, component: string): TaskSnapshot[] {
  return tasks
    .filter((each) => each.component === component)
    .map(({ task, lastText, counts }) => ({
      task,
      worker: `${host}:${port}`,
      isPaused: process.stopped,
      lastText,
      counts: [...counts].sort(([, a], [, b]) => b - a),
    }));
}
