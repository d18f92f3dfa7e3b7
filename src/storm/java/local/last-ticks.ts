/** Plans the last ticks of a Java program's local run. StormLabLauncher.java sends them. */
import type { ComponentCommon, StormTopology } from "../../../platform/wire/thrift/index.ts";
import type { BoltOutline } from "./tick-emits.ts";

const tickKey = "topology.tick.tuple.freq.secs";

/**
 * Returns the plan for the launcher: each bolt's id and its seconds between ticks (0: none), with a NUL between all fields. A bolt
 * comes after the bolts that it reads from.
 */
export function planLastTicks({ bolts }: StormTopology, conf: Readonly<Record<string, unknown>>): string {
  const seen = new Set<string>();
  const steps: (readonly [id: string, seconds: number])[] = [];
  const visit = (id: string): void => {
    const common = bolts.get(id)?.common;
    if (common === undefined || seen.has(id)) return;
    seen.add(id);
    for (const [{ componentId }] of common.inputs) visit(componentId);
    steps.push([id, getTickSeconds(common, conf)]);
  };
  for (const id of bolts.keys()) visit(id);
  return steps.flat().join("\0");
}

/** Lists the bolts for `TickEmits`. */
export function outlineBolts({ bolts }: StormTopology, conf: Readonly<Record<string, unknown>>): BoltOutline[] {
  return [...bolts].map(([id, { common }]) => ({
    id,
    hasTicks: getTickSeconds(common, conf) > 0,
    sources: common.inputs.map(([{ componentId }]) => componentId),
  }));
}

function getTickSeconds(common: ComponentCommon, conf: Readonly<Record<string, unknown>>): number {
  const merged = { ...conf, ...(JSON.parse(common.json_conf ?? "{}") as object) } as typeof conf;
  return Math.trunc(Number(merged[tickKey] ?? 0));
}
