/** `counters` shows what each component has counted so far. */
import type { TopologyReport } from "../../../../../src/index.ts";
import type { ScenarioHarness } from "../harness.ts";

export async function showCounters(harness: ScenarioHarness): Promise<string> {
  return formatCounters((await harness.start()).report());
}

export function formatCounters({ components }: TopologyReport): string {
  return Object.entries(components)
    .map(([id, { kind, emitted, executed, acked, failed }]) => {
      const done = kind === "spout" ? `emitted ${emitted}` : `executed ${executed}, emitted ${emitted}`;
      return `${id}: ${done}, acked ${acked}, failed ${failed}`;
    })
    .join("\n");
}
