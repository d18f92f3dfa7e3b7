/**
 * A topology as data, and the functions that create its components. The description is plain data, so that nimbus can
 * store it and Storm's Thrift can carry it. The components are recreated wherever their tasks run.
 */
import type { Text } from "../../platform/i18n/index.ts";
import type { AnyComponent } from "./components.ts";
import type { ConfLike } from "./config.ts";
import type { CustomStreamGrouping } from "./custom-grouping.ts";
import type { TopologyDescription } from "./description.ts";

/** A spout or bolt, as the report of a check or of a lab lists it. */
export interface ReportedComponent {
  /** The component's name. */
  readonly id: string;
  /** Whether it is a spout or a bolt. */
  readonly kind: "spout" | "bolt";
  /** The number of tasks. */
  readonly tasks: number;
  /** The number of executors. It is only present for a run on a cluster. */
  readonly executors?: number;
  /** The streams that it subscribes to. A grouping looks like `shuffle` or `fields(word)`. */
  readonly inputs: readonly { readonly source: string; readonly stream: string; readonly grouping: string }[];
}

/** A checked topology, as `createTopology` returns it. */
export interface StormTopology {
  /** The components, streams and groupings as plain data, with the warnings of `createTopology`. */
  readonly description: TopologyDescription;
  /**
   * Returns a component instance for a task. It never returns the same object twice if the component has more than one
   * task.
   */
  makeComponent(componentId: string): AnyComponent;
  /** Returns an instance of the custom grouping of a component's input `inputIndex`, for one emitting task. */
  makeGrouping(componentId: string, inputIndex: number): CustomStreamGrouping;
}

/** The value that a topology module's default export returns. */
export interface TopologyDefinition {
  /** The topology's name, which may contain letters, digits, spaces, `_` and `-`. */
  readonly name: string;
  /** The topology's conf: a `Config` or a plain object. A key that is not set keeps its default. */
  readonly conf?: ConfLike;
  /** The result of `createTopology`, or of Trident's `build`. */
  readonly topology: StormTopology;
}

/**
 * A topology module's default export. It receives the command-line arguments that `storm-lab` does not recognize, and
 * returns the topology. It is called again for every task, so it must be quick and have no side effects.
 */
export type TopologyFunction = (args: readonly string[]) => TopologyDefinition | Promise<TopologyDefinition>;

/**
 * Returns a topology that is rebuilt for each task, as a worker does with a module. So components may have any kind of
 * members, such as closures, private fields, and handles that a constructor has opened.
 */
export function withRebuildPerTask(first: StormTopology, build: () => StormTopology): StormTopology {
  return {
    description: first.description,
    makeComponent: (id) => build().makeComponent(id),
    makeGrouping: (id, inputIndex) => build().makeGrouping(id, inputIndex),
  };
}

/** Adds the warnings of a higher-level builder to a topology. */
export function withWarnings(topology: StormTopology, warnings: readonly Text[]): StormTopology {
  const { description } = topology;
  return { ...topology, description: { ...description, warnings: [...description.warnings, ...warnings] } };
}
