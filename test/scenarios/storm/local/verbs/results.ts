/** `results` shows the merged results that the tasks have published. */
import type { ScenarioHarness } from "../harness.ts";

export async function showResults(harness: ScenarioHarness): Promise<string> {
  const { counts } = (await harness.start()).report().results;
  const entries = Object.entries((counts ?? {}) as Readonly<Record<string, number>>);
  return entries
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([word, count]) => `${word} ${count}`)
    .join("\n");
}
