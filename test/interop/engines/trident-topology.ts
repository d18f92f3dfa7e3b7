/**
 * Counts the words of `FOLDER/words.txt` in each kind of state and in windows.
 * The DRPC function "counts" returns the four numbers.
 */
import { Config, type TopologyDefinition } from "storm-lab";
import {
  ChangelogMapStateFactory,
  Count,
  DatabaseMapStateFactory,
  FileBatchSpout,
  MapGet,
  MemoryMapStateFactory,
  Sum,
  TridentTopology,
} from "storm-lab/trident";

export default function countWords([folder]: readonly string[]): TopologyDefinition {
  const database = `sqlite:${folder}/trident.db`;
  const topology = new TridentTopology();
  const words = topology.newStream("contract-words", new FileBatchSpout(`${folder}/words.txt`)).flatMap(
    (tuple) =>
      tuple
        .getString(0)
        .split(" ")
        .map((word) => [word]),
    ["word"],
  );
  const byWord = words.groupBy(["word"]);
  const inRows = byWord
    .persistentAggregate(new DatabaseMapStateFactory<number>(database, "rows"), [], new Count(), ["n"])
    .parallelismHint(2);
  const inLog = byWord
    .persistentAggregate(new ChangelogMapStateFactory<number>(database, "log"), [], new Count(), ["n"])
    .parallelismHint(2);
  const inMemory = byWord.persistentAggregate(new MemoryMapStateFactory<number>("memory"), [], new Count(), ["n"]);
  const inWindows = words
    .global()
    .tumblingWindow(10, new DatabaseMapStateFactory(database, "windows"), ["word"], new Count(), ["size"])
    .persistentAggregate(new DatabaseMapStateFactory<number>(database, "windowed"), ["size"], new Sum(), ["sum"]);
  topology
    .newDRPCStream("counts")
    .groupBy(["args"])
    .stateQuery(inRows, ["args"], new MapGet(), ["rows"])
    .groupBy(["args"])
    .stateQuery(inLog, ["args"], new MapGet(), ["log"])
    .stateQuery(inWindows, [], new MapGet(), ["windowed"])
    .stateQuery(inMemory, ["args"], new MapGet(), ["memory"])
    .project(["rows", "log", "windowed", "memory"]);
  const conf = new Config().setNumWorkers(2).setMessageTimeoutSecs(10);
  return { name: "trident", conf, topology: topology.build() };
}
