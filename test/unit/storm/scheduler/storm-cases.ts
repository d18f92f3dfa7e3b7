/** Reads the recorded output of Storm's schedulers (storm-schedules.json), for comparison with storm-lab's. */

import { StormConf } from "../../../../src/storm/conf/index.ts";
import type {
  ClusterSnapshot,
  ComponentDetails,
  ExistingWorker,
  TopologyDetails,
} from "../../../../src/storm/scheduler/index.ts";

type Workers = Readonly<Record<string, readonly (readonly [node: string, port: number, tasks: readonly number[]])[]>>;

export interface StormCase {
  readonly scheduler: "default" | "resources";
  readonly round: "fresh" | "dead" | "back" | "urgent";
  readonly supervisors: readonly {
    readonly id: string;
    readonly host: string;
    readonly ports: readonly number[];
    readonly resources?: Readonly<Record<string, number>>;
  }[];
  readonly topologies: readonly (Pick<TopologyDetails, "id" | "owner" | "numWorkers" | "launchTimeSecs"> & {
    /** Values that differ from Storm's defaults. */
    readonly conf?: TopologyDetails["conf"];
    /** Omitted fields do not matter to the scheduler. */
    readonly components: readonly (Partial<ComponentDetails> & {
      readonly id: string;
      /** Each task has an executor of its own. */
      readonly tasks: readonly number[];
    })[];
  })[];
  readonly before: Workers;
  readonly after: Workers;
}

export function toSnapshot({ supervisors, topologies, before }: StormCase): ClusterSnapshot {
  return {
    supervisors: supervisors.map((supervisor) => ({ resources: {}, ...supervisor })),
    topologies: topologies.map(({ components, conf, ...details }) => ({
      ...details,
      name: details.id,
      conf: new StormConf(conf ?? {}).values,
      components: components.map(({ tasks, ...component }) => ({
        kind: "bolt",
        inputs: [],
        conf: {},
        ...component,
        executors: tasks.map((task) => [task, task] as const),
      })),
    })),
    assignments: toAssignments(before),
  };
}

export function toAssignments(workers: Workers): ReadonlyMap<string, readonly ExistingWorker[]> {
  return new Map(
    Object.entries(workers).map(([id, theirs]) => [
      id,
      theirs.map(([node, port, tasks]) => ({
        slot: { node, port },
        executors: tasks.map((task) => [task, task] as const),
      })),
    ]),
  );
}

/** Shows each worker with its slot and its executors. */
export function formatBySlot(assignments: ClusterSnapshot["assignments"]): string[] {
  return [...assignments]
    .flatMap(([id, workers]) =>
      workers.map(({ slot, executors }) => `${id} ${slot.node}:${slot.port} ${executors.map(([first]) => first)}`),
    )
    .sort();
}

/**
 * Shows each worker by its node and its components, because the ports of a node are interchangeable,
 * and so are the executors of a component.
 */
export function formatByComponent({ topologies }: StormCase, assignments: ClusterSnapshot["assignments"]): string[] {
  const names = new Map(
    topologies.flatMap(({ id, components }) =>
      components.flatMap((component) => component.tasks.map((task) => [`${id} ${task}`, component.id] as const)),
    ),
  );
  return [...assignments]
    .flatMap(([id, workers]) =>
      workers.map(({ slot, executors }) => {
        const components = executors.map(([first]) => names.get(`${id} ${first}`) ?? "?").sort();
        return `${id} ${slot.node} ${components.join()}`;
      }),
    )
    .sort();
}

/** Returns the topologies that lack workers or executors. */
export function listNeedy({ topologies, before }: StormCase): string[] {
  return topologies
    .filter(({ id, numWorkers, components }) => {
      const workers = before[id] ?? [];
      const placed = workers.flatMap(([, , tasks]) => tasks).length;
      return workers.length < numWorkers || placed < components.flatMap(({ tasks }) => tasks).length;
    })
    .map(({ id }) => id);
}
