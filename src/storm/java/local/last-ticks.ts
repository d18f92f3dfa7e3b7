/** Plans the last ticks of a Java program's local run. LastTicks.java sends them. */
import { type ComponentCommon, getComponentConf, type StormTopology } from "../../../platform/wire/thrift/index.ts";
import type { LastTick } from "./run-status.ts";
import type { BoltOutline } from "./tick-emits.ts";

const tickKey = "topology.tick.tuple.freq.secs";

/** Returns the bolts in topological order. */
export function planLastTicks({ bolts }: StormTopology, conf: Readonly<Record<string, unknown>>): LastTick[] {
  const seen = new Set<string>();
  const steps: LastTick[] = [];
  const visit = (id: string): void => {
    const common = bolts.get(id)?.common;
    if (common === undefined || seen.has(id)) return;
    seen.add(id);
    for (const [{ componentId }] of common.inputs) visit(componentId);
    steps.push({ id, tickSecs: getTickSeconds(common, conf) });
  };
  for (const id of bolts.keys()) visit(id);
  return steps;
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
  const merged = { ...conf, ...getComponentConf({ common }) };
  return Math.trunc(Number(merged[tickKey] ?? 0));
}
