/** A component of Trident tells in its conf what the user has written, so that a graph can show that. */
import type { KafkaSource } from "./kafka-sources.ts";

export interface TridentOutline {
  /** The names of its streams, operations and states. */
  readonly label: string;
  /** Only an ordinary spout has a `groupId`. Otherwise the coordinator of the stream keeps the offsets. */
  readonly sources: readonly (KafkaSource & { readonly stream: string; readonly groupId?: string })[];
}

export const tridentOutlineKey = "storm-lab.trident.outline";
