/** Tests `storm-lab results` on a real cluster, with two workers that each run several threads. */

import assert from "node:assert/strict";
import { globSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import type { TopologyResults } from "../../src/storm/results/index.ts";
import { resultsTexts } from "../../src/storm/results/index.ts";
import { eventually, inOrder, isSoak, textPattern, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { writeTopologyFile } from "./local-runs.ts";
import { totalsPattern } from "./output-patterns.ts";

const buildBolt = (version: number) => `
  counts = new Map();
  prepare(_conf, context, out) {
    this.out = out;
    context.publish("counts", this.counts);
    context.publish("version", () => "v${version}");
  }
  execute(tuple) {
    const key = tuple.getValue(0) % 2 === 0 ? "even" : "odd";
    this.counts.set(key, (this.counts.get(key) ?? 0) + 1);
    console.log("got", tuple.getValue(0));
    this.out.ack(tuple);
  }`;
/** The size of a table that is far too large to send whole. */
const entries = isSoak ? 1_000_000 : 100_000;
const conf = '{ "topology.workers": 2, "storm-lab.worker.threads": 2, "topology.disable.loadaware.messaging": true }';
const stateful = `import { BaseRichSpout, BaseStatefulBolt, TopologyBuilder } from "storm-lab";
class Words extends BaseRichSpout {
  left = ["tea", "milk", "tea"];
  open(conf, context, collector) { this.collector = collector; }
  nextTuple() { if (this.left.length > 0) this.collector.emit([this.left.pop()]); }
  declareOutputFields(declarer) { declarer.declare(["word"]); }
}
class Count extends BaseStatefulBolt {
  prepare(conf, context, collector) { this.collector = collector; }
  initState(state) { this.state = state; }
  execute(tuple) {
    this.state.put(tuple.getString(0), this.state.get(tuple.getString(0), 0) + 1);
    this.collector.ack(tuple);
  }
  declareOutputFields() {}
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("words", new Words());
  builder.setBolt("count", new Count(), 2).fieldsGrouping("words", ["word"]);
  return { name: "kept", conf: { "topology.state.provider": "sqlite" }, topology: builder.createTopology() };
};
`;

describe("storm-lab results", () => {
  it("reads the state of a bolt that publishes nothing", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1");
    writeFileSync(lab.directory.join("kept.mjs"), stateful);
    await lab.run(["submit", lab.directory.join("kept.mjs"), "--fresh"]);
    await lab.runUntilMatch(["results", "kept"], totalsPattern(/count ?\WSQLite\W/, 3, 2, / +tea +2\n +milk +1$/));
  });

  it("merges the workers' values, shows task output, reports a blocked worker, and follows a resubmit", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1");
    assert.match(await lab.run(["results", "numbers"], 11), /SL-STORM-NOT-ALIVE .*numbers[\s\S]*storm-lab list/);
    await using watch = lab.start(["results", "numbers", "--watch", "-o", "json"]);
    await watch.waitForLine(/"id":null/, timeouts.cluster);
    const submit = async (version: number) =>
      lab.run([
        "submit",
        await writeTopologyFile(lab.directory, { bolt: buildBolt(version), conf }),
        "--name",
        "numbers",
      ]);
    assert.match(
      await submit(1),
      textPattern(commandTexts.resultsHint, { command: "storm-lab results numbers --watch" }),
    );
    const counts = totalsPattern("counts", 5, 2, / {2}even {2}3\n {2}odd {3}2\n/);
    await lab.runUntilMatch(["results", "numbers"], new RegExp(`${counts.source}(?:[\\s\\S]*? {2}got \\d){5}`, "m"));
    const first = JSON.parse(await lab.run(["results", "numbers", "-o", "json"])) as TopologyResults;
    assert.deepEqual(first.values, { counts: { even: 3, odd: 2 }, version: "v1" });
    assert.deepEqual(
      first.printed.map(({ component }) => component),
      ["b", "b"],
    );
    assert.deepEqual(
      first.printed.flatMap(({ lines }) => lines.map(({ text }) => text)).sort(),
      [0, 1, 2, 3, 4].map((number) => `got ${number}`),
    );

    await lab.run(["kill", "numbers", "-w", "0"]);
    await submit(2);
    await watch.waitForLine(/"version":"v2"/, timeouts.cluster);
    const ids = watch.stdout.match(/(?<="id":")[^"]+/g) ?? [];
    assert.deepEqual([ids[0], new Set(ids).size], [first.id, 2]);
    watch.signal("SIGINT");
    await watch.assertExit(130, timeouts.cluster);

    await lab.runUntilMatch(["results", "numbers"], counts);
    const { pid, ports } = (await lab.listProcesses()).findLast(({ topology }) => topology === ids.at(-1)) ?? {};
    process.kill(pid ?? assert.fail("no worker"), "SIGSTOP");
    assert.match(
      await lab.run(["results", "numbers"]),
      textPattern(resultsTexts.silent, { workers: new RegExp(`\\S+:${ports?.[0]}`) }),
    );
  });

  it("shows the top of a large table even if a worker is paused, lists all, and saves them on exit", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1");
    const bolt = `
  prepare(_conf, context, out) {
    this.out = out;
    const counts = new Map();
    for (let key = context.thisTaskIndex; key < ${entries}; key += 2) counts.set("词" + key, key);
    context.publish("counts", counts);
  }`;
    await lab.run(["submit", await writeTopologyFile(lab.directory, { bolt, conf }), "--name", "many"]);
    const format = (value: number) => value.toLocaleString("en");
    const total = format((entries * (entries - 1)) / 2);
    const heading = textPattern(resultsTexts.inAllCut, { name: "counts", total, count: format(entries) });
    const table = new RegExp(
      `^${heading.source}\n {2}词${entries - 1} +${format(entries - 1)}\n {2}词${entries - 2} `,
      "m",
    );
    assert.match(await lab.runUntilMatch(["results", "many"], table), /`storm-lab results many --all`/);
    const all = JSON.parse(await lab.run(["results", "many", "--all", "-o", "json"])) as TopologyResults;
    assert.deepEqual(all.omitted, {});
    const listed = Object.entries(all.values.counts ?? {});
    assert.equal(listed.filter(([key, count]) => key === `词${count}`).length, entries);

    const workers = (await lab.listProcesses()).filter(({ topology }) => topology === all.id);
    const findFiles = (name: string) => globSync(`${lab.getFolder()}/node*/logs/workers-artifacts/${all.id}/*/${name}`);
    const waitForFiles = (name: string) =>
      eventually(() => findFiles(name).length === 2 || undefined, timeouts.cluster, name);
    await waitForFiles("results.json");
    for (const file of findFiles("results.json")) assert.ok(statSync(file).size < 20_000);
    const pid = workers[0]?.pid ?? assert.fail("no worker");
    process.kill(pid, "SIGSTOP");
    assert.match(await lab.run(["results", "many"]), inOrder(textPattern(resultsTexts.silent), table));
    process.kill(pid, "SIGCONT");

    await lab.run(["kill", "many", "-w", "0"]);
    await waitForFiles("results-all.json");
    const saved = findFiles("results-all.json").flatMap(
      (file) => JSON.parse(readFileSync(file, "utf8")).report.results.counts ?? [],
    );
    assert.equal(saved.flatMap(Object.keys).length, entries);
  });
});
