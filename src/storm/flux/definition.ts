/**
 * The types of a Flux definition, with Flux's own keys.
 * Source: Storm's flux-core, the classes of `org.apache.storm.flux.model`, 2.8.
 */
import type { Conf } from "../topology/index.ts";

/** Describes how to create an object: call a constructor or static method, then set properties and call methods. */
export interface ObjectDef {
  /**
   * A Java class that storm-lab also has, or `./file.ts#Name`.
   * Once the file is read, the path is relative to the directory of the topology's own file.
   */
  readonly className: string;
  /** An element `{ ref: ID }` or `{ reflist: [ID, …] }` refers to components. */
  readonly constructorArgs?: readonly unknown[];
  readonly factory?: string;
  readonly factoryArgs?: readonly unknown[];
  readonly properties?: readonly PropertyDef[];
  readonly configMethods?: readonly ConfigMethodDef[];
}

export interface PropertyDef {
  readonly name: string;
  readonly value?: unknown;
  readonly ref?: string;
}

export interface ConfigMethodDef {
  readonly name: string;
  readonly args?: readonly unknown[];
}

export interface BeanDef extends ObjectDef {
  readonly id: string;
}

/** A spout or a bolt. A number below 0 counts as not set, as in Flux. */
export interface VertexDef extends BeanDef {
  /** The number of executors. Default: 1. */
  readonly parallelism?: number;
  readonly numTasks?: number;
  /** The heap memory per executor, in MB. */
  readonly onHeapMemoryLoad?: number;
  readonly offHeapMemoryLoad?: number;
  /** The CPU per executor, in percent of a core. */
  readonly cpuLoad?: number;
  /** The component's own configuration, which Flux supports since Storm 3. */
  readonly config?: Conf;
}

export const groupingTypes = [
  "ALL",
  "CUSTOM",
  "DIRECT",
  "SHUFFLE",
  "LOCAL_OR_SHUFFLE",
  "FIELDS",
  "GLOBAL",
  "NONE",
] as const;

export interface GroupingDef {
  readonly type: (typeof groupingTypes)[number];
  /** Default: `default`. */
  readonly streamId?: string;
  /** For FIELDS: the field names. */
  readonly args?: readonly string[];
  /** The grouping object of a CUSTOM grouping. */
  readonly customClass?: ObjectDef;
}

export interface StreamDef {
  /** A display name. */
  readonly name?: string;
  readonly from: string;
  readonly to: string;
  readonly grouping: GroupingDef;
}

export interface IncludeDef {
  readonly file: string;
  /** In Storm, true means that the file is a class path resource. */
  readonly resource?: boolean;
  /** True if the included file overrides existing definitions. */
  readonly override?: boolean;
}

/** An object with a method that builds the topology. */
export interface TopologySourceDef extends ObjectDef {
  /** The method that builds the topology. Default: `getTopology`. */
  readonly methodName?: string;
}

export interface TopologyDef {
  readonly name?: string;
  readonly config?: Conf;
  readonly includes?: readonly IncludeDef[];
  readonly components?: readonly BeanDef[];
  readonly spouts?: readonly VertexDef[];
  readonly bolts?: readonly VertexDef[];
  readonly streams?: readonly StreamDef[];
  readonly topologySource?: TopologySourceDef;
  readonly workerHooks?: readonly BeanDef[];
}
