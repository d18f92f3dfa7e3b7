/** Makes the answer of `storm-lab/topology/{id}/streams`. The fields are those that Storm's documentation gives for `metrics`. */
import type { ShapeType, topologyMetricsShape } from "../../../client/ui-api/index.ts";
import { isSystemId } from "../../../client/ui-picture.ts";
import {
  type ExecutorSummary,
  heldBack,
  type StormTopology,
  type TopologyInfo,
  threadsOf,
} from "../../../wire/thrift/index.ts";
import { decimals, windowText } from "../pretty.ts";
import { type InputNumber, streamNumbers } from "./stream-numbers.ts";

export function topologyMetrics(
  info: TopologyInfo,
  topology: StormTopology,
  window: string,
  includesSystem: boolean,
): ShapeType<typeof topologyMetricsShape> {
  const ofComponent = (id: string) => streamNumbers(executorsOf(info.executors, id), window);
  const shown = (name: string) => includesSystem || !isSystemId(name);
  const streams = (numbers: ReadonlyMap<string, number>) =>
    [...numbers].filter(([stream]) => shown(stream)).map(([stream_id, value]) => ({ stream_id, value }));
  return {
    window,
    windowHint: windowText(window),
    threads: threadsOf(info),
    heldBack: heldBack(info),
    spouts: [...topology.spouts.keys()].map((id) => {
      const { emitted, transferred, spout } = ofComponent(id);
      return {
        id,
        emitted: streams(emitted),
        transferred: streams(transferred),
        acked: streams(spout.acked),
        failed: streams(spout.failed),
        complete_ms_avg: streams(spout.completeMs).map(asText),
      };
    }),
    bolts: [...topology.bolts.keys()].filter(shown).map((id) => {
      const { emitted, transferred, bolt } = ofComponent(id);
      const inputs = (all: readonly InputNumber[]) =>
        all
          .filter(({ streamId }) => shown(streamId))
          .map(({ componentId, streamId, value }) => ({ component_id: componentId, stream_id: streamId, value }));
      return {
        id,
        emitted: streams(emitted),
        transferred: streams(transferred),
        acked: inputs(bolt.acked),
        failed: inputs(bolt.failed),
        process_ms_avg: inputs(bolt.processMs).map(asText),
        executed: inputs(bolt.executed),
        executed_ms_avg: inputs(bolt.executeMs).map(asText),
      };
    }),
  };
}

export function executorsOf(executors: readonly ExecutorSummary[], component: string): ExecutorSummary[] {
  return executors.filter((each) => each.component_id === component);
}

function asText<T extends { readonly value: number }>(each: T) {
  return { ...each, value: decimals(each.value) };
}
