/** Precomputes the data that schedulers need about a topology: its sorted executors, their components and requests. */
import { must } from "../../platform/base/index.ts";
import { type Request, readRequest } from "./resources.ts";
import type { ComponentDetails, Executor, SharedMemory, TopologyDetails } from "./snapshot.ts";

/** Each executor is one object, so schedulers compare executors by identity. */
export interface PlannedExecutor {
  readonly tasks: Executor;
  readonly component: ComponentDetails;
}

export class PlannedTopology {
  readonly details: TopologyDetails;
  /** Sorted by task id. */
  readonly executors: readonly PlannedExecutor[];
  readonly #byFirstTask: ReadonlyMap<number, PlannedExecutor>;
  readonly #requests = new Map<string, Request>();

  constructor(details: TopologyDetails) {
    this.details = details;
    this.executors = details.components
      .flatMap((component) => component.executors.map((tasks) => ({ tasks, component })))
      .sort((a, b) => a.tasks[0] - b.tasks[0]);
    this.#byFirstTask = new Map(this.executors.map((executor) => [executor.tasks[0], executor]));
  }

  get id(): string {
    return this.details.id;
  }

  /** The requested number of workers, capped at the number of executors. */
  get usefulWorkers(): number {
    return Math.min(this.details.numWorkers, this.executors.length);
  }

  /** Returns undefined if the topology has no such executor any more. */
  findExecutor([first, last]: Executor): PlannedExecutor | undefined {
    const found = this.#byFirstTask.get(first);
    return found?.tasks[1] === last ? found : undefined;
  }

  getRequest({ component }: PlannedExecutor): Request {
    const known = this.#requests.get(component.id);
    if (known !== undefined) return known;
    const request = readRequest(component, this.details.conf);
    this.#requests.set(component.id, request);
    return request;
  }

  /** Returns the distinct shared memory regions of these executors. */
  listSharedMemory(executors: Iterable<PlannedExecutor>): SharedMemory[] {
    const all = this.details.sharedMemory;
    if (all === undefined) return [];
    const names = new Set<string>();
    for (const { component } of executors) for (const name of component.sharedMemory ?? []) names.add(name);
    return [...names].sort().map((name) => must(all[name], `shared memory ${name} of ${this.id}`));
  }
}

/** Sorts older topologies first, so that a younger one never takes a slot that an older one waits for. */
export function sortByAge(topologies: readonly TopologyDetails[]): PlannedTopology[] {
  return [...topologies]
    .sort((a, b) => a.launchTimeSecs - b.launchTimeSecs || (a.id < b.id ? -1 : 1))
    .map((details) => new PlannedTopology(details));
}
