/**
 * Runs `npm start` without a terminal, and submits a topology by hand. A cluster must count the same words for both.
 */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { eventually, inOrder, textPattern, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { readStatus } from "./cluster-reports.ts";
import { shortInput, solution } from "./local-runs.ts";
import { problemPattern, totalsPattern } from "./output-patterns.ts";

const submitted = (name: string, values = {}) => textPattern(commandTexts.submittedAs, { name, ...values });

describe("storm-lab quickstart", () => {
  it("counts the bundled text on a cluster of its own, prints the totals, and leaves nothing", async () => {
    await using lab = await createClusterHome();
    await using run = lab.start(["quickstart"]);
    await run.waitForLine(submitted("word-count"), timeouts.cluster);
    await lab.listProcesses();
    await run.assertExit(0, timeouts.cluster);
    assert.match(run.stdout, totalsPattern("counts", 1_131_840, 57_406, / {2}the +96,301\n/));
    assert.match(run.stdout, new RegExp(`${textPattern(commandTexts.isGone, { name: "quickstart" }).source}\\n$`));
    assert.equal(existsSync(lab.getFolder("quickstart")), false);
    await lab.assertNoneLeft();
  });

  it("reuses an existing cluster named quickstart, and leaves it and its topologies unchanged", async () => {
    await using lab = await createClusterHome();
    await lab.up("--cluster", "quickstart", "--zookeeper", "1");
    await lab.run(["submit", solution, "--inactive", ...shortInput]);
    await waitForWorkers(lab, 2);
    const before = await lab.listProcesses();
    await using run = lab.start(["quickstart"]);
    await run.assertExit(0, timeouts.cluster);
    assert.match(run.stdout, inOrder(submitted("word-count-2"), totalsPattern("counts", 1_131_840, 57_406)));
    for (const text of [commandTexts.isGone, commandTexts.isStopped])
      assert.doesNotMatch(run.stdout, textPattern(text));
    assert.match(await lab.run(["status"]), /word-count +INACTIVE/);
    await waitForWorkers(lab, 2);
    assert.deepEqual(await lab.listProcesses(), before);
  });

  it("prints exact counts of the user's input file as JSON", async () => {
    await using lab = await createClusterHome();
    const lines = Array.from({ length: 5000 }, (_, index) => `w${index % 7} both w${index % 11}`);
    await writeFile(lab.directory.join("text.txt"), `${lines.join("\n")}\n`);
    await using run = lab.start([
      "quickstart",
      solution,
      "--input",
      lab.directory.join("text.txt"),
      "--output",
      "json",
    ]);
    await run.assertExit(0, timeouts.cluster);
    const result = run.stdout
      .split("\n")
      .filter((line) => line.startsWith("{"))
      .map(
        (line) =>
          JSON.parse(line) as { counts?: Record<string, number>; components?: Record<string, { acked: number }> },
      )
      .find(({ counts }) => counts !== undefined);
    const expected: Record<string, number> = {};
    for (const word of lines.flatMap((line) => line.split(" "))) expected[word] = (expected[word] ?? 0) + 1;
    assert.deepEqual({ ...result?.counts }, expected);
    assert.equal(result?.components?.spout?.acked, lines.length);
  });
});

/** The bolt blocks the event loop for twice the classroom heartbeat timeout. */
function buildBusyTopology(done: string): string {
  return `
import { writeFileSync } from "node:fs";
import { BaseRichBolt, BaseRichSpout, TopologyBuilder } from "storm-lab";
class One extends BaseRichSpout {
  open(_conf, _context, collector) { this.collector = collector; this.left = 1; }
  nextTuple() { if (this.left-- > 0) this.collector.emit([1]); else this.collector.exhausted(); }
  declareOutputFields(declarer) { declarer.declare(["n"]); }
}
class Busy extends BaseRichBolt {
  prepare(_conf, _context, collector) { this.collector = collector; }
  execute(tuple) {
    const endMs = performance.now() + 11_000;
    while (performance.now() < endMs);
    writeFileSync(${JSON.stringify(done)}, "done");
    this.collector.ack(tuple);
  }
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("one", () => new One());
  builder.setBolt("busy", () => new Busy()).shuffleGrouping("one");
  return { name: "busy", topology: builder.createTopology() };
};
`;
}

const failingTopology = `
import { BaseRichBolt, BaseRichSpout, TopologyBuilder } from "storm-lab";
class Nothing extends BaseRichSpout {
  open() {}
  nextTuple() {}
  declareOutputFields(declarer) { declarer.declare(["n"]); }
}
class Broken extends BaseRichBolt {
  prepare() { throw new Error("no database here"); }
  execute() {}
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("nothing", () => new Nothing());
  builder.setBolt("broken", () => new Broken()).shuffleGrouping("nothing");
  return { name: "bad", topology: builder.createTopology() };
};
`;

describe("storm-lab submit", () => {
  it("prints each worker's executors, and rejects a second topology with the same name", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1");
    const text = await lab.run(["submit", solution, ...shortInput]);
    assert.match(text, submitted("word-count", { size: /\d+/, cluster: "classroom", id: /word-count-1-\d+\n/ }));
    assert.match(text, /^ {2}node2:\d+ {2}.*spout\[\d+-\d+\]/m);
    assert.match(text, /^ {2}node3:\d+ {2}.*spout\[\d+-\d+\]/m);
    assert.match(await lab.run(["submit", solution], 5), /SL-TOPOLOGY-NAME-TAKEN/);
    const one = ["--conf", "topology.workers=1"];
    assert.match(
      await lab.run(["submit", solution, "--name", "second", "--inactive", ...one, "--output", "json"]),
      /"status":"INACTIVE"/,
    );
    await waitForWorkers(lab, 3);
    assert.match(await lab.run(["status"]), /word-count +ACTIVE +2 +10/);
  });

  it("runs a topology whose user code blocks past the heartbeat timeout without a worker restart", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1", "--supervisors", "1");
    const done = lab.directory.join("done");
    await writeFile(lab.directory.join("busy.mjs"), buildBusyTopology(done));
    await lab.run(["submit", "busy.mjs"]);
    const [worker] = await waitForWorkers(lab, 1);
    await eventually(() => existsSync(done) || undefined, timeouts.cluster, "the computation to end");
    const [same] = await waitForWorkers(lab, 1);
    assert.equal(same, worker);
    assert.doesNotMatch(await lab.log("node2/logs/supervisor.log"), /ending worker|exited with/);
  });

  it("reports, with status, a topology that lacks slots and a component that cannot start", async () => {
    await using lab = await createClusterHome();
    await lab.up("--supervisors", "1", "--zookeeper", "1");
    await writeFile(lab.directory.join("bad.mjs"), failingTopology);
    await lab.run(["submit", "bad.mjs"]);
    const fetchTopology = async (name: string) =>
      (await readStatus(lab.command)).topologies.find((each) => each.name === name);
    const values = {
      component: "broken",
      topology: "bad",
      seconds: /\d+/,
      error: /Error: no database here \(\S+:\d+\)/,
    };
    const errorPattern = inOrder(
      problemPattern("SL-DOCTOR-COMPONENT-ERROR", values),
      /^ {2}\S*storm-lab get-errors bad/,
    );
    await lab.runUntilMatch(["status"], errorPattern);
    assert.match(await lab.run(["get-errors", "bad"]), /no database here/);
    await lab.runUntilMatch(["logs", "bad", "--level", "error"], /Halting process: Worker died[\s\S]*no database here/);
    assert.match(
      await lab.run(["submit", solution, "--conf", "topology.workers=9", ...shortInput]),
      inOrder(submitted("word-count"), "node2:"),
    );
    const short = { status: "ACTIVE", schedulingDetail: { lacksSlots: true } };
    assert.partialDeepStrictEqual(await fetchTopology("word-count"), { ...short, workers: 3 });
    assert.match(
      await lab.run(["submit", solution, "--name", "late"]),
      textPattern(commandTexts.noWorkers, { reason: /.*slot/ }),
    );
    assert.partialDeepStrictEqual(await fetchTopology("late"), { ...short, workers: 0 });
  });

  it("reports a missing file, a missing export, an invalid name and an unreachable nimbus", async () => {
    await using lab = await createClusterHome();
    assert.match(await lab.run(["submit", "no-such-file.ts"], 2), /SL-FILE-MISSING/);
    await writeFile(lab.directory.join("bad.ts"), "export const x = 1;\n");
    assert.match(await lab.run(["submit", "bad.ts"], 2), /SL-TOPOLOGY-EXPORT/);
    assert.match(await lab.run(["submit", solution, "--name", "a+b"], 2), /SL-TOPOLOGY-NAME .*\Wa\+b\W/);
    await using away = lab.start([
      "submit",
      solution,
      "--conf",
      "storm.nimbus.retry.times=0",
      "--conf",
      "nimbus.thrift.port=1",
    ]);
    await away.assertExit(4, timeouts.cluster);
    assert.match(away.stderr, /SL-NIMBUS-LEADER-NOT-FOUND /);
  });
});

/** Waits for the worker processes, which start some time after nimbus has assigned them. */
async function waitForWorkers(lab: Awaited<ReturnType<typeof createClusterHome>>, count: number): Promise<number[]> {
  const checkAll = async () => {
    const pids = await listWorkerPids(lab);
    return pids.length === count ? pids : undefined;
  };
  return eventually(checkAll, timeouts.cluster, `${count} workers`);
}

async function listWorkerPids(lab: Awaited<ReturnType<typeof createClusterHome>>): Promise<number[]> {
  const rows = (await lab.listProcesses()).filter(({ role }) => role === "worker");
  return rows.flatMap(({ pid }) => (pid === null ? [] : [pid]));
}
