/** `run` runs the topology to its end, like `storm-lab local`, and shows what each component has counted. */
import type { ScenarioHarness } from "../harness.ts";
import { formatCounters } from "./counters.ts";

const deadlineMs = 600_000;

export async function run(harness: ScenarioHarness): Promise<string> {
  const running = await harness.start();
  const report = await harness.cluster.finish(running.waitForCompletion(deadlineMs), "the end", 2 * deadlineMs);
  return formatCounters(report);
}
