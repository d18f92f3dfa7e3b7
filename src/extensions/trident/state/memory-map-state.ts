/** Keeps a state in the worker's memory. It is fast, and lost with the worker. Source: MemoryMapState of Storm 2.8. */

import type { Conf, Published, TopologyContext } from "../../../storm/topology/index.ts";
import { MemoryStore } from "../../stateful/index.ts";
import { type Backing, type CommitRecord, KeyedMapState } from "./map-state.ts";
import type { MapState, StateFactory } from "./state.ts";

class MemoryBacking<T> extends MemoryStore<T> implements Backing<T> {
  readCommits(): Promise<readonly CommitRecord<T>[]> {
    return Promise.resolve([]);
  }

  /** Returns each key and its value. A key that is a single text is returned as that text. */
  *entries(): Iterable<[string, T]> {
    for (const [text, value] of this.values) {
      const key = JSON.parse(text) as unknown[];
      yield [key.length === 1 && typeof key[0] === "string" ? key[0] : text, value];
    }
  }
}

/**
 * Keeps a state in the worker's memory. It is fast, and lost with the worker. The topology's results show it under its name.
 *
 * @example
 * new MemoryMapStateFactory<number>("counts");
 */
export class MemoryMapStateFactory<T> implements StateFactory<MapState<T>> {
  /** The state is opaque: a replayed batch does not count twice, even if it has other tuples. */
  readonly guarantee = "opaque";
  private readonly name: string;
  private isPublished = true;

  /** `name` is the name under which the topology's results show the state. */
  constructor(name: string) {
    this.name = name;
  }

  /**
   * Returns a factory whose states the topology's results do not show.
   *
   * @internal
   */
  withoutResults(): MemoryMapStateFactory<T> {
    const factory = new MemoryMapStateFactory<T>(this.name);
    factory.isPublished = false;
    return factory;
  }

  /** Makes the state of one task, and publishes its contents under the factory's name. */
  makeState(_conf: Conf, context: TopologyContext): Promise<MapState<T>> {
    const { name, guarantee } = this;
    const backing = new MemoryBacking<T>();
    if (this.isPublished) context.publish(name, () => new Map(backing.entries() as Iterable<[string, Published]>));
    const partitions = context.getComponentTasks(context.thisComponentId).length;
    return KeyedMapState.open({ name, guarantee, backing, partition: context.thisTaskIndex, partitions });
  }
}
