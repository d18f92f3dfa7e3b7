/**
 * Adds the checkpoint spout to a topology with stateful bolts, and streams that carry its markers through all bolts. Source:
 * TopologyBuilder of Storm 2.8.
 */
import { exitCodes, StormLabError } from "../../platform/base/index.ts";
import { findCycles, type TopologyFrame } from "../topology/index.ts";
import { CheckpointForwarder } from "./checkpoint-forwarder.ts";
import { checkpointStreamId } from "./checkpoint-markers.ts";
import { CheckpointSpout, checkpointSpoutId } from "./checkpoint-spout.ts";

export const checkpointFrame: TopologyFrame = {
  spoutId: checkpointSpoutId,
  streamId: checkpointStreamId,
  check: (components) => {
    const [cycle] = findCycles(components);
    if (cycle !== undefined) throw onCycle(cycle);
  },
  makeSpout: () => new CheckpointSpout(),
  wrap: (bolt) => new CheckpointForwarder(bolt),
};

function onCycle(cycle: readonly string[]): StormLabError {
  return new StormLabError({
    code: "SL-STATEFUL-CYCLE",
    what: {
      en: `a topology with stateful bolts has a cycle: ${cycle.join(" → ")}`,
      zh: `带有状态 bolt 的 topology 里有环：${cycle.join(" → ")}`,
    },
    why: {
      en: "a bolt saves its state after all bolts before it; on a cycle it would wait for itself",
      zh: "bolt 要等它前面的所有 bolt 保存完状态才保存；在环上它会等待自己",
    },
    hint: { en: "remove the cycle", zh: "去掉这个环" },
    exitCode: exitCodes.usage,
  });
}
