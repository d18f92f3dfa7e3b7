/**
 * `shares COMPONENT [loosely]` shows what each of its tasks has executed. With `loosely`, meant for random groupings,
 * it shows only tuple counts.
 */
import type { Block } from "../../../../kit/golden-text.ts";
import type { Event, ScenarioHarness } from "../harness.ts";

export function showShares(harness: ScenarioHarness, { args: [componentId = "", how] }: Block): string {
  const executed = harness.events.filter((event) => event.componentId === componentId && event.what === "executes");
  const byTask = [...Map.groupBy(executed, ({ taskId }) => taskId)].sort(([a], [b]) => a - b);
  return byTask
    .map(
      ([taskId, events]) =>
        `task ${taskId}: ${how === "loosely" ? `${events.length} ${events.length === 1 ? "tuple" : "tuples"}` : formatValues(events)}`,
    )
    .join("\n");
}

function formatValues(events: readonly Event[]): string {
  const byValue = [...Map.groupBy(events, ({ value }) => value)];
  return byValue.map(([value, same]) => (same.length === 1 ? value : `${value} ×${same.length}`)).join(", ");
}
