/** Runs topologies with typical mistakes of students on a real cluster, and checks the doctor's findings. */

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { describe, it } from "node:test";
import { eventually, repositoryRoot, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { findProblem, waitForStatus } from "./cluster-reports.ts";
import { type ReportedFinding, readFindings } from "./doctor-findings.ts";
import { problemPattern } from "./output-patterns.ts";

const ackDelayMs = 3500;

/**
 * `broken` dies at each start, because a file is missing. `slow` acks late, and `forgetful` never does.
 * `careless` reports an error.
 */
const topologies = `
import { readFileSync } from "node:fs";
import { BaseRichBolt, BaseRichSpout, Config, TopologyBuilder } from ${JSON.stringify(join(repositoryRoot, "dist/index.js"))};
class Numbers extends BaseRichSpout {
  open(conf, context, collector) { this.collector = collector; this.next = 0; }
  nextTuple() { this.collector.emit([this.next], this.next++); }
  declareOutputFields(declarer) { return declarer.declare(["n"]); }
}
class Bolt extends BaseRichBolt {
  constructor(kind) { super(); this.kind = kind; }
  prepare(conf, context, collector) {
    this.collector = collector;
    if (this.kind === "broken") readFileSync("/no/such/words.txt");
    if (this.kind === "careless") collector.reportError(new Error("no such table: words"));
  }
  execute(tuple) {
    if (this.kind === "slow") setTimeout(() => this.collector.ack(tuple), ${ackDelayMs});
    else if (this.kind !== "forgetful") this.collector.ack(tuple);
  }
  declareOutputFields() {}
}
function topology(name, kinds, workers) {
  const builder = new TopologyBuilder();
  for (const kind of kinds) {
    builder.setSpout("for-" + kind, new Numbers(), 1);
    builder.setBolt(kind, new Bolt(kind), 1).shuffleGrouping("for-" + kind);
  }
  const conf = new Config().setNumWorkers(workers).setMessageTimeoutSecs(5).setMaxSpoutPending(5);
  return { name, conf, topology: builder.createTopology() };
}
export default () => process.env.KIND === "broken"
  ? topology("broken", ["broken"], 1)
  : topology("careless", ["slow", "forgetful", "careless"], 3);
`;

const expected = [
  "COMPONENT-ERROR",
  "DRPC-FUNCTION",
  "FILE-MISSING",
  "SLOTS",
  "TUPLES-FAILED",
  "TUPLES-LATE",
  "WORKER-LOOP",
];

describe("the doctor's checks of topologies", () => {
  it("find mistakes in user code, and DRPC calls that no topology serves", async () => {
    await using lab = await createClusterHome();
    await writeFile(lab.directory.join("small.yaml"), "name: classroom\nsupervisors: { count: 1, slots: 2 }\n");
    await lab.up("--file", "small.yaml", "--zookeeper", "1");
    const yaml = await lab.log("node2/conf/storm.yaml");
    const [, host = ""] = /^storm.local.hostname: "?([\d.]+)/m.exec(yaml) ?? [];
    const [, slot = ""] = /^supervisor.slots.ports:\s*\[?[\s-]*(\d+)/m.exec(yaml) ?? [];
    const holder = createServer().listen(Number(slot), host);
    const mine = ["/storm/assignments/mine", "/storm/storms/mine"];
    for (const path of mine) await lab.run(["zk", "create", path, "hello"]);
    for (const kind of ["broken", "careless"]) {
      await writeFile(lab.directory.join(`${kind}.mjs`), topologies.replace("process.env.KIND", JSON.stringify(kind)));
      await lab.run(["submit", `${kind}.mjs`, "--no-wait"]);
    }
    assert.match(await lab.run(["list"]), /careless/, "whatever else lies there");
    await waitForStatus(lab.command, (status) =>
      findProblem(status, "SL-DOCTOR-WORKER-START", "broken", slot, `${process.pid}`),
    );
    holder.close();
    const strange = (await readFindings(lab.start(["doctor", "-o", "json"]))).filter(({ code }) =>
      code.endsWith("-ZNODE"),
    );
    assert.deepEqual(
      strange.map(({ where }) => where),
      mine,
    );
    for (const { fix } of strange) await lab.run(fix.split(" ").slice(1));
    await using _call = lab.start(["drpc", "call", "nobody", "x", "--timeout", `${timeouts.cluster / 1000}`]);
    const found = new Map<string, ReportedFinding>();
    await eventually(
      async () => {
        for (const one of await readFindings(lab.start(["doctor", "-o", "json"]))) found.set(one.code, one);
        return expected.every((code) => found.has(`SL-DOCTOR-${code}`)) ? true : undefined;
      },
      timeouts.cluster,
      `all of ${expected}`,
    ).catch((error: unknown) => assert.fail(`${String(error)}; it found ${[...found.keys()]}`));
    assert.ok(!found.has("SL-DOCTOR-ZNODE"), "what it said to do has repaired it");
    const getMessage = (code: string) => found.get(`SL-DOCTOR-${code}`)?.what ?? "";
    assert.match(
      getMessage("FILE-MISSING"),
      problemPattern("SL-DOCTOR-FILE-MISSING", { component: "broken", topology: "broken", error: /.*words\.txt/ }),
    );
    assert.match(
      getMessage("COMPONENT-ERROR"),
      problemPattern("SL-DOCTOR-COMPONENT-ERROR", {
        component: "careless",
        topology: "careless",
        error: /.*no such table: words/,
      }),
    );
    const late = problemPattern("SL-DOCTOR-TUPLES-LATE", {
      component: "for-slow",
      topology: "careless",
      completeMs: /(\d+)/,
    });
    const completeMs = Number(late.exec(getMessage("TUPLES-LATE"))?.[1]);
    assert.ok(completeMs >= ackDelayMs - 100 && completeMs < 1.5 * ackDelayMs, getMessage("TUPLES-LATE"));
    assert.match(
      getMessage("TUPLES-FAILED"),
      problemPattern("SL-DOCTOR-TUPLES-FAILED", { component: "for-forgetful", topology: "careless" }),
    );
    assert.match(getMessage("DRPC-FUNCTION"), problemPattern("SL-DOCTOR-DRPC-FUNCTION", { name: "nobody" }));
    assert.match(
      getMessage("WORKER-LOOP"),
      problemPattern("SL-DOCTOR-WORKER-LOOP", { count: /\d+/, error: /.*words\.txt/ }),
    );
    await waitForStatus(
      lab.command,
      (status) =>
        findProblem(status, "SL-DOCTOR-FILE-MISSING", "broken", "words.txt") &&
        findProblem(status, "SL-DOCTOR-WORKER-SILENT", "broken"),
    );
    await lab.run(["status", "--exit-code"], 4);
    assert.match(await readFile(found.get("SL-DOCTOR-WORKER-LOOP")?.where ?? "", "utf8"), /words\.txt/);
  });
});
