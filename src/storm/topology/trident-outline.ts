/** Records in a Trident component's conf which topics it reads, so that the graph can show their lag. */
import type { KafkaSource } from "./kafka-sources.ts";

export interface TridentOutline {
  /** `groupId` is set only for a non-Trident spout. For a Trident spout, the stream's coordinator keeps the offsets. */
  readonly sources: readonly (KafkaSource & { readonly stream: string; readonly groupId?: string })[];
}

export const tridentOutlineKey = "storm-lab.trident.outline";
