/**
 * Builds the responses of `topology/{id}/visualization` and `…/visualization-init`: the graph of a topology. Source of
 * every field: UIHelpers of Storm 2.8.
 */

import {
  type ComponentCommon,
  type ExecutorSummary,
  getGroupingName,
  type StormTopology,
  type TopologyInfo,
  type TopologyPageInfo,
} from "../../../../platform/wire/thrift/index.ts";
import type { ShapeType, visualizationInitShape, visualizationShape } from "../../../../storm/client/ui-api/index.ts";
import { isSystemId } from "../../../../storm/client/ui-snapshot.ts";
import { filterExecutors } from "./topology-metrics.ts";

export interface VisualizationInput {
  readonly info: TopologyInfo;
  readonly page: TopologyPageInfo;
  readonly topology: StormTopology;
}

export function buildVisualization(
  { info, page, topology }: VisualizationInput,
  includesSystem: boolean,
): ShapeType<typeof visualizationShape> {
  const toNode = (type: "spout" | "bolt", id: string, { inputs }: ComponentCommon) => {
    const stats = (type === "spout" ? page.id_to_spout_agg_stats : page.id_to_bolt_agg_stats)?.get(id);
    const { spout, bolt } = stats?.specific_stats ?? {};
    return {
      ":type": type,
      ":capacity": bolt?.capacity ?? 0,
      ":latency": spout?.complete_latency_ms ?? bolt?.process_latency_ms ?? 0,
      ":transferred": stats?.common_stats?.transferred ?? 0,
      ":stats": filterExecutors(info.executors, id).map(toExecutorStats),
      ":link": `/#/topology/${encodeURIComponent(info.id)}/component/${encodeURIComponent(id)}`,
      ":inputs": inputs.map(([{ componentId, streamId }, grouping]) => ({
        ":component": componentId,
        ":stream": streamId,
        ":sani-stream": sanitizeName(streamId),
        ":grouping": getGroupingName(grouping),
      })),
    };
  };
  const isVisible = <T>([id]: readonly [string, T]) => includesSystem || !isSystemId(id);
  return Object.fromEntries([
    ...[...topology.spouts].map(([id, { common }]) => [id, toNode("spout", id, common)] as const),
    ...[...topology.bolts].filter(isVisible).map(([id, { common }]) => [id, toNode("bolt", id, common)] as const),
  ]);
}

/** Lists every stream that has subscribers, in rows of four. */
export function buildVisualizationInit(
  topology: StormTopology,
  includesSystem: boolean,
): ShapeType<typeof visualizationInitShape> {
  const all = [...topology.spouts.values(), ...topology.bolts.values()];
  const names = new Set(all.flatMap(({ common }) => common.inputs.map(([{ streamId }]) => streamId)));
  const streams = [...names]
    .filter((name) => includesSystem || !isSystemId(name))
    .sort()
    .map((name) => ({ ":stream": name, ":sani-stream": sanitizeName(name), ":checked": !isSystemId(name) }));
  const rows = Array.from({ length: Math.ceil(streams.length / rowLength) }, (_, row) => ({
    ":row": streams.slice(row * rowLength, (row + 1) * rowLength),
  }));
  return { visualizationTable: rows };
}

const rowLength = 4;

function toExecutorStats({ host, port, uptime_secs, stats }: ExecutorSummary) {
  const transferred = [...(stats?.transferred ?? [])].map(
    ([window, streams]) =>
      [window, Object.fromEntries([...streams].map(([name, value]) => [sanitizeName(name), value]))] as const,
  );
  return {
    ":host": host,
    ":port": port,
    ":uptime_secs": uptime_secs,
    ":transferred": stats === undefined ? null : Object.fromEntries(transferred),
  };
}

/** Converts a name to a valid id in CSS and HTML. If it does not begin with a letter, one is added. */
function sanitizeName(name: string): string {
  const begun = /^[A-Za-z]/.test(name) ? name : `_s${name}`;
  return begun.replace(/[^A-Za-z_\-:.]/g, "_");
}
