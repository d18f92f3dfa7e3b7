/** Tests which counters of a local Java run are ignored when detecting activity. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { ComponentCounts } from "../../../../src/storm/java/local/activity.ts";
import { TickEmits } from "../../../../src/storm/java/local/tick-emits.ts";

type Counts = { readonly emitted: number; readonly executed: number; readonly acked: number };

/**
 * Runs for eight seconds. `countsAt` gives the counts of the bolt `counts`.
 * Returns what each component has emitted in the last report.
 */
function watch(hasTicks: boolean, countsAt: (second: number) => Counts): Record<string, number> {
  const bolts = [
    { id: "store", hasTicks: false, sources: ["rank"] },
    { id: "rank", hasTicks: false, sources: ["counts", "store"] },
    { id: "counts", hasTicks, sources: ["words"] },
    { id: "other", hasTicks: false, sources: ["words"] },
  ];
  const tickEmits = new TickEmits(5000);
  const reports = Array.from({ length: 9 }, (_, second) => {
    const still = { emitted: 3 };
    const components = { words: still, counts: countsAt(second), rank: still, store: still, other: still };
    return tickEmits.omitFrom(components as unknown as ComponentCounts, bolts, second * 1000);
  });
  return Object.fromEntries(Object.entries(reports[8] ?? {}).map(([id, { emitted }]) => [id, emitted]));
}

it("omits the emits of a bolt that receives only ticks, and of its downstream bolts", () => {
  const emitted = watch(true, (second) => ({ emitted: second, executed: 3, acked: 3 }));
  assert.deepEqual(emitted, { words: 3, counts: 0, other: 3 });
});

for (const [name, hasTicks, countsAt] of [
  ["still executes", true, (second: number) => ({ emitted: second, executed: second, acked: 0 })],
  ["still acks", true, (second: number) => ({ emitted: second, executed: 8, acked: second })],
  ["emits nothing at its ticks", true, () => ({ emitted: 8, executed: 8, acked: 8 })],
  ["has no ticks", false, (second: number) => ({ emitted: second, executed: 8, acked: 8 })],
] as const)
  it(`omits nothing if the bolt ${name}`, () => {
    assert.deepEqual(watch(hasTicks, countsAt), { words: 3, counts: 8, rank: 3, store: 3, other: 3 });
  });
