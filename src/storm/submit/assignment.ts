/** Waits until nimbus has given a new topology its slots. */

import type { TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { pause } from "../../runtime/index.ts";
import type { SubmitContext } from "./context.ts";

/** The maximum time until every executor has a slot. */
const assignmentTimeoutMs = 30_000;
/** The maximum time once nimbus has given a reason why there is no slot, since the reason will not change soon. */
const refusedWithinMs = 3000;

/** Returns the pause before nimbus is asked again. It usually needs only milliseconds, so the first pauses are short. */
export function computePollMs(waitedMs: number): number {
  return Math.min(200, 10 + waitedMs / 4);
}

/**
 * Waits until the executors have slots, and returns nimbus' description of the topology. If the time runs out, it returns the last
 * description.
 */
export async function waitForAssignment(
  { runtime, client, signal }: Omit<SubmitContext, "onEvent">,
  name: string,
): Promise<TopologyInfo> {
  const startMs = runtime.clock.monotonicMs();
  for (;;) {
    const info = await client.calls.getTopologyInfoByName({ name });
    const timeoutMs = (info.sched_status ?? "") === "" ? assignmentTimeoutMs : refusedWithinMs;
    const waitedMs = runtime.clock.monotonicMs() - startMs;
    if (info.executors.length > 0 || waitedMs >= timeoutMs || signal.aborted) return info;
    await pause(runtime.timers, computePollMs(waitedMs));
  }
}
