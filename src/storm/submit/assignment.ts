/** Waits until nimbus has given a new topology its slots. */

import type { TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { waitFor } from "../../runtime/index.ts";
import type { SubmitContext } from "./context.ts";

/** The maximum time until every executor has a slot. */
const assignmentTimeoutMs = 30_000;
/** A shorter timeout once nimbus has reported why no slot is available, because that is unlikely to change soon. */
const refusedWithinMs = 3000;

/** Returns the poll interval, which starts short because nimbus usually needs only milliseconds. */
export function computePollMs(waitedMs: number): number {
  return Math.min(200, 10 + waitedMs / 4);
}

/**
 * Waits until the executors have slots, and returns nimbus' description of the topology.
 * If the time runs out, it returns the last description.
 */
export async function waitForAssignment(
  { runtime, client, signal }: Omit<SubmitContext, "onEvent">,
  name: string,
): Promise<TopologyInfo> {
  const wait = { what: `the slots of ${name}`, intervalMs: computePollMs, timeoutMs: assignmentTimeoutMs, signal };
  let info!: TopologyInfo;
  await waitFor(runtime, wait, async (waitedMs) => {
    info = await client.calls.getTopologyInfoByName({ name });
    return info.executors.length > 0 || ((info.sched_status ?? "") !== "" && waitedMs >= refusedWithinMs);
  });
  return info;
}
