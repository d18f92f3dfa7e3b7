/** Tests `storm-lab logs` on a cluster, with the output of user code and of daemons. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { eventually, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";

const printer = `
import { BaseRichBolt, BaseRichSpout, Config, TopologyBuilder } from "storm-lab";
class Ticks extends BaseRichSpout {
  open(_conf, _context, collector) { this.collector = collector; this.tick = 0; }
  nextTuple() { this.collector.emit([this.tick++]); return new Promise((resume) => setTimeout(resume, 100)); }
  declareOutputFields(declarer) { declarer.declare(["tick"]); }
}
class Print extends BaseRichBolt {
  prepare(_conf, _context, collector) { this.collector = collector; }
  execute(tuple) { console.log("tick", tuple.getNumber(0)); this.collector.ack(tuple); }
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("ticks", () => new Ticks());
  builder.setBolt("print", () => new Print()).shuffleGrouping("ticks");
  return { name: "printer", conf: new Config(), topology: builder.createTopology() };
};
`;

describe("storm-lab logs", () => {
  it("prints and filters logs, and keeps following them when a worker dies", async () => {
    await using lab = await createClusterHome();
    await lab.up("--supervisors", "1", "--zookeeper", "1");
    await writeFile(lab.directory.join("printer.mjs"), printer);
    // While the supervisor is paused, no worker starts. `logs` waits for the first one.
    await lab.run(["fault", "pause", "supervisor1"]);
    await lab.run(["submit", "printer.mjs"]);
    await using early = lab.start(["logs", "printer"]);
    await lab.run(["fault", "heal"]);
    await early.assertExit(0, timeouts.cluster);
    const checkSeen = async () =>
      (await lab.run(["logs", "printer", "--grep", "tick 3"])).includes("tick 3") ? true : undefined;
    await eventually(checkSeen, timeouts.cluster, "what the bolt prints");
    const lines = (await lab.run(["logs", "printer", "-n", "2", "--grep", "tick"])).trim().split("\n");
    assert.equal(lines.length, 2);
    assert.match(lines[0] ?? "", /^\d{4}-\d\d-\d\d .* STDIO print-executor\[\d+, \d+\] \[INFO\] tick \d+$/);
    assert.match(await lab.run(["logs", "nimbus"]), /Setting new assignment for topology id printer-1-/);
    assert.match(await lab.run(["logs", "-n", "500"]), /^supervisor1 \| .*Launching worker/m);
    assert.equal(await lab.run(["logs", "printer", "--level", "error"]), "");
    const [event] = (await lab.run(["logs", "printer", "--grep", "tick", "-n", "1", "-o", "json"])).split("\n");
    assert.equal((JSON.parse(event ?? "") as { level: string }).level, "INFO");
    assert.match(await lab.run(["logs", "nobody"], 2), /SL-CLUSTER-TARGET/);
    assert.match(await lab.run(["logs", "--grep", "["], 2), /SL-COMMAND-VALUE/);

    await using tail = lab.start(["logs", "-f", "printer", "-n", "0"]);
    await tail.waitForLine(/tick \d+/m, timeouts.cluster);
    await lab.run(["fault", "kill", "worker"]);
    await tail.waitForLine(/has finished loading/m, timeouts.cluster);
    await tail.waitForLine(/ tick 0$/m, timeouts.cluster);
    tail.signal("SIGINT");
    await tail.assertExit(130, timeouts.cluster);
    assert.equal(tail.stderr, "");

    // A name selects the most recent topology of that name that has a log. Earlier ones are selected by id.
    await lab.run(["kill", "printer", "-w", "0"]);
    await lab.run(["submit", "printer.mjs"]);
    const isNew = async () =>
      /for printer-2-/.test(await lab.run(["logs", "printer", "--grep", "Launching"])) || undefined;
    await eventually(isNew, timeouts.cluster, "the second one's worker");
    await eventually(checkSeen, timeouts.cluster, "what the second one's bolt prints");
    assert.equal((await lab.run(["logs", "printer", "--grep", "tick 3$"])).trim().split("\n").length, 1);
    assert.match(await lab.run(["logs", "worker", "-n", "5000"]), /printer-1-\d+ \| .* tick 3$/m);
  });
});
