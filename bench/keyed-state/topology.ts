/** The measured topologies. The only argument is the options, as JSON. Earlier commits run this file, too. */
import type { TopologyDefinition } from "storm-lab";
import type { Options } from "./options.ts";
import { buildRollback } from "./rollback.ts";
import { buildSlidingWindow } from "./sliding-window.ts";
import { buildStatefulCount } from "./stateful-count.ts";
import { buildTridentCount } from "./trident-count.ts";

const name = "keyed-state";
const commonConf = { "storm-lab.worker.threads": 1, "topology.message.timeout.secs": 600 };

export default function keyedState([text = ""]: readonly string[]): TopologyDefinition {
  const options = JSON.parse(text) as Options;
  if (options.kind === "window") return { name, conf: commonConf, topology: buildSlidingWindow(options) };
  if (options.kind === "trident") {
    const conf = { ...commonConf, "topology.max.spout.pending": 3, "topology.trident.batch.emit.interval.millis": 1 };
    return { name, conf, topology: buildTridentCount(options) };
  }
  const conf = {
    ...commonConf,
    "topology.max.spout.pending": 100_000,
    "topology.state.checkpoint.interval.ms": 100,
    "topology.state.provider": "sqlite",
    "topology.state.provider.config": `sqlite:${options.folder}/state.db`,
    ...(options.changelog && { "storm-lab.state.changelog": true }),
  };
  const { folder, keys } = options;
  const build = options.kind === "bolt" ? buildStatefulCount : buildRollback;
  return { name, conf, topology: build(folder, keys) };
}
