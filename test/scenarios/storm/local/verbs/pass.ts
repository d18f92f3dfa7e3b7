/**
 * `pass SECONDS` lets virtual time pass. It shows the work of the spouts, with a line for each second in
 * which they did something.
 */
import type { Block } from "../../../../kit/golden-text.ts";
import type { Event, ScenarioHarness } from "../harness.ts";

export async function passTime(harness: ScenarioHarness, { args: [seconds] }: Block): Promise<string> {
  await harness.start();
  const before = harness.events.length;
  await harness.cluster.world.run({ forMs: Number(seconds) * 1000 });
  const events = harness.events.slice(before).filter(({ what }) => what !== "executes");
  const bySecond = Map.groupBy(events, ({ atMs }) => Math.floor(atMs / 1000));
  return [...bySecond].map(([second, events]) => `second ${second}: ${events.map(formatEvent).join(", ")}`).join("\n");
}

function formatEvent({ componentId, what, value }: Event): string {
  return `${componentId} ${what} "${value}"`;
}
