/** Scenarios that show how tuples flow through a word count, and how each grouping distributes them. */
import { formatLeftTable } from "../../platform/i18n/index.ts";
import { type StormTopology, TopologyBuilder } from "../../storm/topology/index.ts";
import { createCountBolt, FunctionBolt, formatTask, ListSpout, LocalWorld } from "./components.ts";
import type { Transcript } from "./transcript.ts";

export async function playWordCount(transcript: Transcript, seed: number): Promise<void> {
  await new LocalWorld(seed).run(buildWordCount(transcript), { "topology.max.spout.pending": 1 });
}

function buildWordCount(transcript: Transcript): StormTopology {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", () => new ListSpout(["the cat", "the dog"], transcript));
  builder.setBolt("split", () => createSplitBolt(transcript)).shuffleGrouping("lines");
  builder.setBolt("count", () => createCountBolt(transcript), 2).fieldsGrouping("split", ["value"]);
  return builder.createTopology();
}

function createSplitBolt(transcript: Transcript): FunctionBolt {
  return new FunctionBolt((line, context) => {
    transcript.addAction(formatTask(context), transcript.t("executes", { values: `["${line}"]` }));
    return line.split(" ");
  });
}

export async function playGroupings(transcript: Transcript, seed: number): Promise<void> {
  const values = ["a", "a", "a", "a", "b", "c"];
  const builder = new TopologyBuilder();
  const shares = new Map<string, string[][]>();
  const addBolt = (name: string) => {
    const byTask: string[][] = [[], [], []];
    shares.set(name, byTask);
    const createBolt = () =>
      new FunctionBolt((value, context) => {
        byTask[context.thisTaskIndex]?.push(value);
        return [];
      });
    return builder.setBolt(name, createBolt, byTask.length);
  };
  builder.setSpout("values", () => new ListSpout(values, null));
  addBolt("shuffle").shuffleGrouping("values");
  addBolt("fields").fieldsGrouping("values", ["value"]);
  addBolt("partial-key").partialKeyGrouping("values", ["value"]);
  addBolt("global").globalGrouping("values");
  addBolt("all").allGrouping("values");
  await new LocalWorld(seed).run(builder.createTopology(), {});
  transcript.add(transcript.t("groupings", { values: values.join(" ") }));
  const rows = [...shares].map(([name, byTask]) => [name, ...byTask.map((share) => share.join(" ") || "-")]);
  for (const line of formatLeftTable([["grouping", "#0", "#1", "#2"], ...rows])) transcript.add(line);
}
