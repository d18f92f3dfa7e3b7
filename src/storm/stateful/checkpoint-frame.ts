/**
 * Adds the checkpoint spout to a topology with stateful bolts, and streams that carry its markers through all bolts.
 * Source: TopologyBuilder of Storm 2.8.
 */
import { defineError, exitCodes } from "../../platform/base/index.ts";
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

const onCycle = defineError({
  code: "SL-STATEFUL-CYCLE",
  meaning: {
    en: "A topology with stateful bolts has a cycle: a bolt on it would wait for its own part of a checkpoint.",
    zh: "带状态的 topology 里有环：环上的 bolt 会一直等待自己的那一份 checkpoint。",
  },
  hint: { en: "remove the cycle", zh: "去掉这个环" },
  exitCode: exitCodes.usage,
  describe: (cycle: readonly string[]) => ({
    what: {
      en: `a topology with stateful bolts has a cycle: ${cycle.join(" → ")}`,
      zh: `带有状态 bolt 的 topology 里有环：${cycle.join(" → ")}`,
    },
    why: {
      en: "a bolt saves its state after all bolts before it; on a cycle it would wait for itself",
      zh: "bolt 要等它前面的所有 bolt 保存完状态才保存；在环上它会等待自己",
    },
  }),
});
