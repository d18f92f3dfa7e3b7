/** Waits for Trident's first batch, because a DRPC call before it would query an empty state. */
import type { ExecutorSummary, TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { waitFor } from "../../runtime/index.ts";
import { isBatchCoordinatorId, type TopologyDescription } from "../topology/index.ts";
import { computePollMs } from "./assignment.ts";
import type { SubmitContext } from "./context.ts";

const firstBatchTimeoutMs = 60_000;
/** A coordinator that has begun no batch in this time has no input yet, as with an empty topic. */
const noInputSecs = 10;

/**
 * True for a Trident topology with both batch streams and DRPC. Its spouts are the batch coordinators and DRPC spouts.
 */
export function hasBatchesAndCalls({ components }: TopologyDescription): boolean {
  const spouts = components.filter(({ kind }) => kind === "spout").map(({ id }) => id);
  return spouts.some(isBatchCoordinatorId) && !spouts.every(isBatchCoordinatorId);
}

/** Returns true when each coordinator has committed a batch; false after an error, without input, or after a minute. */
export async function waitForFirstBatch({ runtime, client, signal }: SubmitContext, name: string): Promise<boolean> {
  const wait = {
    what: `the first batch of ${name}`,
    intervalMs: computePollMs,
    timeoutMs: firstBatchTimeoutMs,
    signal,
  };
  const ending = await waitFor(runtime, wait, async () =>
    findEnding(await client.calls.getTopologyInfoByName({ name })),
  );
  return ending === "committed";
}

function findEnding({ executors, errors }: TopologyInfo): "committed" | "failing" | "noInput" | null {
  const coordinators = executors.filter(({ component_id }) => isBatchCoordinatorId(component_id));
  if (coordinators.length === 0) return null;
  const open = coordinators.filter((each) => !hasEmitted(each, "$success"));
  if (open.length === 0) return "committed";
  if ([...errors.values()].some((own) => own.length > 0)) return "failing";
  return open.every((each) => each.uptime_secs >= noInputSecs && !hasEmitted(each, "$batch")) ? "noInput" : null;
}

function hasEmitted({ stats }: ExecutorSummary, streamPrefix: string): boolean {
  const counts = [...(stats?.emitted.values() ?? [])].flatMap((byStream) => [...byStream]);
  return counts.some(([stream, count]) => stream.startsWith(streamPrefix) && count > 0);
}
