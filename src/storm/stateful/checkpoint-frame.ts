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
    what: `a topology with stateful bolts has a cycle: ${cycle.join(" → ")}`,
    why: "a bolt saves its state after all bolts before it; on a cycle it would wait for itself",
    hint: "remove the cycle",
    exitCode: exitCodes.usage,
  });
}
