/**
 * The types of a Flux definition, with Flux's own keys.
 * Source: Storm's flux-core, the classes of `org.apache.storm.flux.model`, 2.8.
 */
import type { Conf } from "../topology/index.ts";

/**
 * Says how an object is made: by its constructor or a static method.
 * Then its properties are set and its methods are called.
 */
export interface ObjectDef {
  /**
   * A Java class that storm-lab also has, or `./file.ts#Name`.
   * Once the file is read, the path is relative to the directory of the topology's own file.
   */
  readonly className: string;
  /** An element `{ ref: ID }` or `{ reflist: [ID, …] }` stands for components. */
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
  /** The default is 1. */
  readonly parallelism?: number;
  readonly numTasks?: number;
  /** In MB. */
  readonly onHeapMemoryLoad?: number;
  readonly offHeapMemoryLoad?: number;
  /** In percent of a core. */
  readonly cpuLoad?: number;
  /** New in Storm 3. */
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
  /** Without it, the stream is `default`. */
  readonly streamId?: string;
  /** For FIELDS: the field names. */
  readonly args?: readonly string[];
  /** Only for CUSTOM. */
  readonly customClass?: ObjectDef;
}

export interface StreamDef {
  /** A name to show to people. */
  readonly name?: string;
  readonly from: string;
  readonly to: string;
  readonly grouping: GroupingDef;
}

export interface IncludeDef {
  readonly file: string;
  /** In Storm: a resource of the class path. */
  readonly resource?: boolean;
  /** True means that the included file overrides what is already there. */
  readonly override?: boolean;
}

/** An object with a method that makes the topology. */
export interface TopologySourceDef extends ObjectDef {
  /** The default is `getTopology`. */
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
