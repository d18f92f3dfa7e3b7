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
    en: "A topology with stateful bolts contains a cycle, so a bolt in the cycle would wait for itself during a checkpoint.",
    zh: "带状态的 topology 里有环：环上的 bolt 会一直等待自己的那一份 checkpoint。",
  },
  hint: { en: "remove the cycle", zh: "请消除 topology 中的环" },
  exitCode: exitCodes.usage,
  describe: (cycle: readonly string[]) => ({
    what: {
      en: `a topology with stateful bolts has a cycle: ${cycle.join(" → ")}`,
      zh: `带有状态 bolt 的 topology 里有环：${cycle.join(" → ")}`,
    },
    why: {
      en: "a bolt saves its state only after all upstream bolts have saved theirs, so in a cycle it would wait for itself",
      zh: "bolt 须等所有上游 bolt 保存状态后才能保存，因此环上的 bolt 会一直等待自身",
    },
  }),
});
