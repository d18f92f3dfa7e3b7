/** Keeps a state in the worker's memory. Source: MemoryMapState of Storm 2.8. */

import { ValueTable } from "../../storm/stateful/index.ts";
import { type Conf, type TopologyContext, toSystemContext } from "../../storm/topology/index.ts";
import type { MapState, StateFactory } from "./state.ts";
import { claimTridentState } from "./state-identity.ts";
import { TableMapState } from "./table-map-state.ts";

/**
 * Keeps a state in the worker's memory. It is fast and survives planned restarts, but is lost if the worker crashes.
 * The topology's results show it under its name.
 *
 * @example
 * new MemoryMapStateFactory<number>("counts");
 */
export class MemoryMapStateFactory<T> implements StateFactory<MapState<T>> {
  /** The state is opaque: a replayed batch does not count twice, even if it has other tuples. */
  readonly guarantee = "opaque";
  /** The state's name. */
  readonly name: string;

  /** `name` is the name under which the topology's results show the state. */
  constructor(name: string) {
    this.name = name;
  }

  /** Makes the state of one task, and publishes its contents under the factory's name. */
  async makeState(_conf: Conf, context: TopologyContext): Promise<MapState<T>> {
    const system = toSystemContext(context);
    const opened = await claimTridentState(system, this.name, null);
    const state = new TableMapState<T>({
      name: this.name,
      opened,
      table: new ValueTable(system.runtime.random.uint32()),
    });
    await state.register(system);
    return state;
  }
}
