/**
 * Reduces Storm's graph of a topology to the user's components, for the web page and the dashboard. This code is pure.
 */
import type { Language } from "../../platform/i18n/index.ts";
import { isBatchCoordinatorId, isSystemId } from "../topology/topology-id.ts";
import { formatShortNumber, getEdgeKey, type Rates } from "./rates.ts";
import type { UiGraph, UiPipeline, UiTopologyMetrics } from "./ui-responses.ts";
import { describeWatermark, formatDateTime } from "./watermark-text.ts";

const texts = {
  lag: { en: "lag", zh: "积压" },
  combined: { en: "combined", zh: "已预聚合" },
} as const;

/** True for the components and streams that Trident and DRPC use to coordinate batches, in TypeScript or Java. */
export function isCoordinationId(id: string): boolean {
  return /^\$(mastercoord|spoutcoord|batch|commit|success|coord|chunks)(-|$)|CoordinatedBolt\/coord-stream$/.test(id);
}

/**
 * True for the components and streams that tables and charts leave out by default. Trident's batch coordinator stays,
 * because only it counts the batches that complete or fail.
 */
export function isHiddenId(id: string): boolean {
  return isSystemId(id) || (isCoordinationId(id) && !isBatchCoordinatorId(id));
}

/**
 * Returns the graph without system components and streams. Trident runs each source inside a bolt; such a bolt is shown
 * as a spout.
 */
export function toUserGraph(graph: UiGraph): UiGraph {
  const isOwn = (id: string) => !isSystemId(id) && !isCoordinationId(id);
  // The `id` stream of LinearDRPCTopologyBuilder carries no data. It only announces each request to the last bolt.
  const isData = (from: string, stream: string) =>
    isOwn(from) && isOwn(stream) && !(from === "prepare-request" && stream === "id");
  const nodes = Object.entries(graph)
    .filter(([id]) => isOwn(id))
    .map(([id, node]) => {
      const inputs = node[":inputs"].filter((input) => isData(input[":component"], input[":stream"]));
      const isSource = inputs.length === 0 && node[":inputs"].some((input) => isCoordinationId(input[":stream"]));
      return [id, { ...node, ":type": isSource ? "spout" : node[":type"], ":inputs": inputs }] as const;
    });
  return Object.fromEntries(nodes);
}

/** Returns the known rates, keyed by `getEdgeKey`. Record counts from `pipeline` take precedence over tuple counts. */
export function computeEdgeRates(
  rates: Rates,
  {
    id,
    metrics,
    pipeline,
  }: { readonly id: string; readonly metrics: UiTopologyMetrics; readonly pipeline: UiPipeline | null },
  graph: UiGraph,
  nowMs: number,
): Map<string, number> {
  const byEdge = new Map<string, number>();
  for (const { id: to, executed, uptimesMs } of metrics.bolts)
    for (const { ":component": from, ":stream": stream } of graph[to]?.[":inputs"] ?? []) {
      const key = getEdgeKey(from, stream, to);
      const records = pipeline?.records.find((each) => each.component === from && each.stream === stream);
      const count =
        records?.count ?? executed.find((each) => each.component_id === from && each.stream_id === stream)?.value;
      const reportsMs = records ? [nowMs] : uptimesMs;
      if (reportsMs === null) continue;
      const rate = rates.add(`${id} ${records ? "records" : "tuples"} ${key}`, count ?? 0, nowMs, reportsMs);
      if (rate !== null) byEdge.set(key, rate);
    }
  return byEdge;
}

/** Returns a component's name, and short lines with its services, its lag and its watermark. */
export function describeNode(pipeline: UiPipeline | null, id: string, language: Language) {
  const { label = id, services = [], lag } = pipeline?.components.find((each) => each.id === id) ?? {};
  const lags = lag === undefined ? [] : [`${texts.lag[language]} ${lag === null ? "?" : formatShortNumber(lag)}`];
  const atMs = pipeline?.watermarks.find(({ component }) => component === id)?.atMs ?? null;
  const details = [[...services, ...lags].join(", "), atMs === null ? "" : formatDateTime(atMs)];
  return { label, details: details.filter((line) => line !== "") };
}

/**
 * Returns the label of an edge: the grouping's name, plus a note if the sender combines records into partial results.
 */
export function describeGrouping(
  pipeline: UiPipeline | null,
  from: string,
  grouping: string,
  language: Language,
): string {
  const isCombined = pipeline?.components.some(({ id, isCombining }) => id === from && isCombining);
  const name = grouping.replace(/^custom_.*/, "custom");
  return isCombined ? `${name}, ${texts.combined[language]}` : name;
}

export function listWatermarkLines(pipeline: UiPipeline | null, language: Language): string[] {
  return (pipeline?.watermarks ?? []).map(
    (status) => describeWatermark(describeNode(pipeline, status.component, language).label, status)[language],
  );
}
