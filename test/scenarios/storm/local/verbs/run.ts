/** `run` runs the topology to its end, like `storm-lab local`, and shows what each component has counted. */
import type { ScenarioHarness } from "../harness.ts";
import { formatCounters } from "./counters.ts";

const deadlineMs = 600_000;

export async function run(stage: ScenarioHarness): Promise<string> {
  const running = await stage.start();
  const report = await stage.cluster.finish(running.waitForCompletion(deadlineMs), "the end", 2 * deadlineMs);
  return formatCounters(report);
}
