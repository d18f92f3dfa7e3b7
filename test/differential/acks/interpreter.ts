/** Runs a description on storm-lab, in virtual time. AcksInterpreter.java does the same on Apache Storm. */
import { TopologyBuilder } from "../../../src/index.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { wait } from "../wait.ts";
import { createLog, type Environment, RowSpout, ScriptedBolt, subscribe } from "./components.ts";
import type { AcksDescription, AcksResult } from "./description.ts";

/** The virtual time to keep running after the last pause, long enough for the topology to become idle. */
const runMs = 500;

export async function runAcks(description: AcksDescription): Promise<AcksResult> {
  const log = createLog();
  const cluster = new VirtualCluster();
  let endMs = 0;
  const environment: Environment = {
    log,
    wait: (context, ms) => {
      endMs = Math.max(endMs, cluster.world.nowMs + ms + runMs);
      return wait(context, ms);
    },
    countRoots: (tuple) => tuple.getMessageId().size,
  };
  const builder = new TopologyBuilder();
  for (const [number, { rows }] of description.spouts.entries())
    builder.setSpout(`s${number}`, () => new RowSpout(rows, environment));
  for (const [number, bolt] of description.bolts.entries()) {
    const declarer = builder.setBolt(`b${number}`, () => new ScriptedBolt(bolt, environment), bolt.tasks);
    for (const input of bolt.inputs) subscribe(declarer, input);
  }
  const running = await cluster.submit(builder.createTopology(), {
    "topology.workers": description.workers,
    "topology.acker.executors": description.ackers,
    "topology.enable.message.timeouts": false,
  });
  endMs = Math.max(endMs, cluster.world.nowMs + runMs);
  await cluster.runUntil(() => cluster.world.nowMs >= endMs, "the run is at rest");
  await cluster.finish(running.kill(), "the topology is killed");
  if (cluster.errors.length > 0) throw cluster.errors[0];
  return log;
}
