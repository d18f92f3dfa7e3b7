import assert from "node:assert/strict";
import { it } from "node:test";
import { BaseWindowedBolt, Count, Duration, FileSpout, TopologyBuilder } from "../../../../src/index.ts";
import {
  findResizedWindows,
  findUnfitRecords,
  findWindowsWithNewSpout,
  listWindowInputs,
  listWindowSources,
  WindowRecords,
} from "../../../../src/storm/stateful/windowing/window-records.ts";
import { Windows } from "../../../../src/storm/stateful/windowing/windows.ts";
import { MemoryTransactionalState } from "../../../../src/storm/topology/index.ts";

class Window extends BaseWindowedBolt {
  override execute() {}
}

it("saved windows do not fit a spout with another name, which would read their tuples again", async () => {
  const listComponents = (spout: string) => {
    const builder = new TopologyBuilder();
    builder.setSpout(spout, new FileSpout("/a.txt"));
    builder.setBolt("window", new Window().withTumblingWindow(Count.of(10))).globalGrouping(spout);
    return builder.createTopology().description.components;
  };
  const before = listComponents("lines");
  const after = listComponents("renamed");
  assert.equal(listWindowInputs(before, "window").length, 1);
  const state = new MemoryTransactionalState();
  const topology = { conf: {}, topologyName: "words" };
  const sources = listWindowSources(before, "window");
  const header = { taskIndex: 0, tasks: 1, streams: [], sources, seen: 0, endMs: null };
  await new WindowRecords(state, topology, "window").write("1-1-0", { header, text: "[]" });
  assert.equal((await findUnfitRecords(state, topology, before)).size, 0);
  assert.deepEqual([...(await findUnfitRecords(state, topology, after)).keys()], ["window"]);
});

it("event-time windows don't continue with other tasks, another grouping or one more spout", async () => {
  const listComponents = ({ tasks = 2, spouts = ["a"], field = "line" as "line" | "file" }) => {
    const builder = new TopologyBuilder();
    const window = () => new Window().withTumblingWindow(Duration.seconds(10)).withTimestampField("line");
    const bolt = builder.setBolt("window", window, tasks);
    for (const id of spouts) bolt.fieldsGrouping(builder.setSpout(id, new FileSpout(`/${id}.txt`)), [field]);
    return builder.createTopology().description.components;
  };
  const state = new MemoryTransactionalState();
  const topology = { conf: {}, topologyName: "words" };
  const shape = { length: Duration.seconds(10), slide: Duration.seconds(10) };
  const header = { taskIndex: 0, tasks: 2, groupings: ["fields(line)"], streams: [], seen: 0, endMs: null };
  await new WindowRecords(state, topology, "window").writeLastRun({ ...header, sources: ["a"], shape });
  const countMisfits = async (program: Parameters<typeof listComponents>[0]) => {
    const finds = [findResizedWindows, findWindowsWithNewSpout];
    return (await Promise.all(finds.map((find) => find(state, topology, listComponents(program))))).flat().length;
  };
  const programs = [{}, { tasks: 3 }, { field: "file" as const }, { spouts: ["a", "b"] }];
  assert.deepEqual(await Promise.all(programs.map(countMisfits)), [0, 1, 1, 1]);
});

it("held items are released only by the window that reports them, also after a restart", () => {
  const left: number[] = [];
  const open = () => {
    const windows = new Windows<number>({ length: Count.of(1), slide: Count.of(1) }, 0, (item) => left.push(item));
    windows.holdsExpired = true;
    return windows;
  };
  const first = open();
  first.add(1, 0);
  assert.deepEqual([first.next(0)?.items, first.next(0), first.held, left], [[1], null, [1], []]);
  const second = open();
  second.addExpired(1);
  second.add(2, 0);
  assert.deepEqual([second.next(0)?.expired, left], [[1], [1]]);
});
