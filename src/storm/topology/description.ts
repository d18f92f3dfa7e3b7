/** Describes a topology as plain data, without the code of its components. */
import type { Text } from "../../platform/i18n/index.ts";

import type { Conf } from "./config.ts";
import type { GroupingSpec, StreamId } from "./groupings.ts";
import type { StreamSpec } from "./streams.ts";

export type ComponentKind = "spout" | "rich-bolt" | "basic-bolt";

export interface InputSpec extends StreamId {
  readonly grouping: GroupingSpec;
}

export interface ComponentSpec {
  readonly id: string;
  readonly kind: ComponentKind;
  /** The number of executors. CPU-bound executors get their own threads. */
  readonly parallelismHint: number;
  /** The declared streams, in declaration order. */
  readonly streams: Readonly<Record<string, StreamSpec>>;
  readonly inputs: readonly InputSpec[];
  /** The component's conf, which overrides the topology's. It may hold `topology.tasks`. */
  readonly conf: Conf;
  /**
   * For a multilang component: the program and its argument. Such a component needs no code from the topology's module.
   */
  readonly shell?: readonly [executionCommand: string, script: string];
}

export interface TopologyDescription {
  /** Sorted by id. Task ids are given in this order. */
  readonly components: readonly ComponentSpec[];
  /** Warnings about constructs that are allowed but probably unintended, such as a cycle. */
  readonly warnings: readonly Text[];
}
