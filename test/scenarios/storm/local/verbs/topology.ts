/** `topology [KEY=VALUE …]` builds a topology from the components in the block's input lines, and shows their tasks. */

import { type Conf, TopologyBuilder } from "../../../../../src/index.ts";
import { planTopology } from "../../../../../src/storm/executor/index.ts";
import type { Block } from "../../../../kit/golden-text.ts";
import { addComponent } from "../components.ts";
import type { ScenarioHarness } from "../harness.ts";

const keys: Readonly<Record<string, string>> = {
  workers: "topology.workers",
  ackers: "topology.acker.executors",
  "max-pending": "topology.max.spout.pending",
  "time-out": "topology.message.timeout.secs",
  "load-aware": "topology.disable.loadaware.messaging",
  queue: "topology.executor.receive.buffer.size",
};

export async function defineTopology(harness: ScenarioHarness, { args, input }: Block): Promise<string> {
  await harness.begin(Object.fromEntries(args.map(parseSetting)));
  const builder = new TopologyBuilder();
  for (const line of input) addComponent(builder, harness, line);
  harness.topology = builder.createTopology();
  const plan = planTopology(harness.topology.description, harness.conf);
  return [...plan.components.values()].map(({ id, tasks }) => `${id}: ${formatTasks(tasks)}`).join("\n");
}

function parseSetting(arg: string): [string, Conf[string]] {
  const [name = "", value = ""] = arg.split("=");
  const key = Object.hasOwn(keys, name) ? keys[name] : undefined;
  if (key === undefined) throw new Error(`no setting: ${name}`);
  return [key, value === "off" ? true : Number(value)];
}

function formatTasks(tasks: readonly number[]): string {
  return `${tasks.length === 1 ? "task" : "tasks"} ${tasks.join(", ")}`;
}
