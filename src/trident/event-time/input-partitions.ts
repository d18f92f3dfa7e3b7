/**
 * Derives the partitions of an event-time operation's input from the sources' batch descriptions. This code is pure.
 */

import type { BatchDescription } from "../../connectors/index.ts";
import type { InputPartitions } from "../../storm/stateful/index.ts";
import { decodeKey, encodeKey } from "../../storm/topology/index.ts";
import type { Batch } from "../steps/step.ts";

/** Where the tuples of an input come from. */
export interface InputSources {
  /** The streams that reach the input directly. */
  readonly direct: readonly string[];
  /** The source streams of each upstream event-time operation. Each operation's results count as one partition. */
  readonly indirect: readonly (readonly string[])[];
  readonly partitionFields: readonly string[];
  /** Whether the user chose a single event time for all partitions. */
  readonly hasOneTime: boolean;
}

/** Returns a partition's display name, such as `shop-0`. It may be empty. */
export function formatPartitionName(name = ""): string {
  return name === "" ? "" : (decodeKey(name) as unknown[]).join("-");
}

/** `arrived`: the partitions from which the operation received tuples in this batch. */
export function listInputPartitions(
  { direct, indirect, partitionFields, hasOneTime }: InputSources,
  { plan, activity }: Pick<Batch, "plan" | "activity">,
  arrived: ReadonlySet<string>,
): InputPartitions {
  const named = new Map<string, boolean>();
  let unnamed = indirect.length;
  for (const streamId of direct) {
    const { partitions = 1 } = plan.sources[streamId] ?? {};
    const own = namePartitions(partitions, partitionFields);
    if (own === null) unnamed += typeof partitions === "number" ? partitions : partitions.length;
    for (const [name, hasBacklog] of own ?? []) named.set(name, hasBacklog || named.get(name) === true);
  }
  const streams = [...direct, ...indirect.flat()];
  // A source may not report its backlog. If its tuples were filtered out upstream, assume that more will follow.
  const undescribed = streams.filter((streamId) => plan.sources[streamId]?.hasBacklog === undefined);
  const emitting = activity.countEmitting(undescribed);
  const expected = partitionFields.length === 0 ? Math.min(emitting, 1) : emitting;
  const isFiltered = expected > [...arrived].filter((name) => !named.has(name)).length;
  const hasBacklog = isFiltered || streams.some((id) => activity.hasBacklog(id) || hasUnread(plan.sources[id] ?? {}));
  return { named, unnamed: hasOneTime ? 1 : unnamed, hasBacklog };
}

function hasUnread({ hasBacklog = false, partitions = 1 }: BatchDescription): boolean {
  return hasBacklog || (typeof partitions !== "number" && partitions.some((each) => each.hasBacklog));
}

/** Names a source's partitions by their fields. Returns null if the fields do not distinguish them. */
function namePartitions(
  partitions: NonNullable<BatchDescription["partitions"]>,
  partitionFields: readonly string[],
): Map<string, boolean> | null {
  if (typeof partitions === "number" || partitionFields.length === 0) return null;
  if (!partitions.every(({ fields }) => partitionFields.every((field) => field in fields))) return null;
  const named = new Map(
    partitions.map(({ fields, hasBacklog }) => [encodeKey(partitionFields.map((field) => fields[field])), hasBacklog]),
  );
  return named.size === partitions.length ? named : null;
}
