/** Plans the last ticks of a Java program's local run. StormLabLauncher.java sends them. */
import type { StormTopology } from "../../../platform/wire/thrift/index.ts";

const tickKey = "topology.tick.tuple.freq.secs";

/**
 * Returns the text of the launcher's file: each bolt's id and its seconds between ticks (0: none), with a NUL between all fields. A bolt
 * comes after the bolts that it reads from. Null: no bolt has asked for ticks.
 */
export function planLastTicks({ bolts }: StormTopology, conf: Readonly<Record<string, unknown>>): string | null {
  const seen = new Set<string>();
  const steps: (readonly [id: string, seconds: number])[] = [];
  const visit = (id: string): void => {
    const common = bolts.get(id)?.common;
    if (common === undefined || seen.has(id)) return;
    seen.add(id);
    for (const [{ componentId }] of common.inputs) visit(componentId);
    const merged = { ...conf, ...(JSON.parse(common.json_conf ?? "{}") as object) } as typeof conf;
    steps.push([id, Math.trunc(Number(merged[tickKey] ?? 0))]);
  };
  for (const id of bolts.keys()) visit(id);
  return steps.some(([, seconds]) => seconds > 0) ? steps.flat().join("\0") : null;
}
