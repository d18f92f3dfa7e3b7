/** `pass SECONDS` lets virtual time pass. It shows the work of the spouts, with a line for each second in which they did something. */
import type { Block } from "../../../../kit/golden-text.ts";
import type { Event, ScenarioHarness } from "../harness.ts";

export async function passTime(stage: ScenarioHarness, { args: [seconds] }: Block): Promise<string> {
  await stage.start();
  const before = stage.events.length;
  await stage.cluster.world.run({ forMs: Number(seconds) * 1000 });
  const events = stage.events.slice(before).filter(({ what }) => what !== "executes");
  const bySecond = Map.groupBy(events, ({ atMs }) => Math.floor(atMs / 1000));
  return [...bySecond].map(([second, events]) => `second ${second}: ${events.map(formatEvent).join(", ")}`).join("\n");
}

function formatEvent({ componentId, what, value }: Event): string {
  return `${componentId} ${what} "${value}"`;
}
