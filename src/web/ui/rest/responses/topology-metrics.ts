/**
 * Builds the response of `storm-lab/topology/{id}/streams`. The fields are those that Storm's documentation gives for
 * `metrics`.
 */

import {
  type ExecutorSummary,
  findBottlenecks,
  listWorkerThreads,
  type StormTopology,
  type TopologyInfo,
} from "../../../../platform/wire/thrift/index.ts";
import type { ShapeType, topologyMetricsShape } from "../../../../storm/client/ui-api/index.ts";
import { isSystemId } from "../../../../storm/client/ui-snapshot.ts";
import { formatDecimals, formatWindow } from "../format.ts";
import { type InputNumber, streamNumbers } from "./stream-numbers.ts";

export function buildTopologyMetrics(
  info: TopologyInfo,
  topology: StormTopology,
  window: string,
  includesSystem: boolean,
): ShapeType<typeof topologyMetricsShape> {
  const getNumbers = (id: string) => streamNumbers(filterExecutors(info.executors, id), window);
  const isVisible = (name: string) => includesSystem || !isSystemId(name);
  const toStreams = (numbers: ReadonlyMap<string, number>) =>
    [...numbers].filter(([stream]) => isVisible(stream)).map(([stream_id, value]) => ({ stream_id, value }));
  return {
    window,
    windowHint: formatWindow(window),
    threads: listWorkerThreads(info),
    bottlenecks: findBottlenecks(info),
    spouts: [...topology.spouts.keys()].map((id) => {
      const { emitted, transferred, spout } = getNumbers(id);
      return {
        id,
        emitted: toStreams(emitted),
        transferred: toStreams(transferred),
        acked: toStreams(spout.acked),
        failed: toStreams(spout.failed),
        complete_ms_avg: toStreams(spout.completeMs).map(formatValue),
      };
    }),
    bolts: [...topology.bolts.keys()].filter(isVisible).map((id) => {
      const { emitted, transferred, bolt } = getNumbers(id);
      const toInputs = (all: readonly InputNumber[]) =>
        all
          .filter(({ streamId }) => isVisible(streamId))
          .map(({ componentId, streamId, value }) => ({ component_id: componentId, stream_id: streamId, value }));
      return {
        id,
        emitted: toStreams(emitted),
        transferred: toStreams(transferred),
        acked: toInputs(bolt.acked),
        failed: toInputs(bolt.failed),
        process_ms_avg: toInputs(bolt.processMs).map(formatValue),
        executed: toInputs(bolt.executed),
        executed_ms_avg: toInputs(bolt.executeMs).map(formatValue),
        uptimesMs: listUptimesMs(filterExecutors(info.executors, id)),
      };
    }),
  };
}

function listUptimesMs(executors: readonly ExecutorSummary[]): number[] | null {
  if (executors.length === 0 || executors.some(({ stats }) => stats === undefined)) return null;
  return executors.map(({ uptime_secs }) => 1000 * uptime_secs);
}

export function filterExecutors(executors: readonly ExecutorSummary[], component: string): ExecutorSummary[] {
  return executors.filter((each) => each.component_id === component);
}

function formatValue<T extends { readonly value: number }>(each: T) {
  return { ...each, value: formatDecimals(each.value) };
}
