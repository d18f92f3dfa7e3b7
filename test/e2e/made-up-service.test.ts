/** Checks that a definition is all that is needed to add a service. */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { it } from "node:test";
import { createTemporaryDirectory, eventually, findFreePort, timeouts } from "../kit/index.ts";
import { ClusterHome } from "./cluster-processes.ts";
import { readLosses } from "./cluster-reports.ts";

const definition = new URL("../contract/services/tally-service.ts", import.meta.url);

const buildTopology = (port: number) => `import { connect } from "node:net";
import { json } from "node:stream/consumers";
import { BaseRichSpout, TopologyBuilder } from "storm-lab";
class Words extends BaseRichSpout {
  async open(conf, context, collector) {
    this.collector = collector;
    console.log("Tally has", await json(connect(${port}, "127.0.0.1").end("tea\\nmilk\\ntea")));
  }
  nextTuple() { this.collector.exhausted(); }
  declareOutputFields(declarer) { declarer.declare(["word"]); }
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("words", new Words());
  return { name: "words", conf: { store: "tally://127.0.0.1" }, topology: builder.createTopology() };
};`;

it("a fictitious service works with --with, status and results", async () => {
  const port = await findFreePort();
  class TallyHome extends ClusterHome {
    protected override get env() {
      return {
        ...super.env,
        NODE_OPTIONS: `--conditions=storm-lab-source --import=${definition.href}`,
        TALLY_PORT: `${port}`,
      };
    }
  }
  await using lab = new TallyHome(await createTemporaryDirectory());
  await writeFile(`${lab.directory.path}/words.mjs`, buildTopology(port));
  assert.match(await lab.run(["local", "words.mjs", "--with", "tally"]), /Tally has \{ tea: 2, milk: 1 \}/);

  const fewDaemons = "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\ndrpc: { count: 0 }\nui: { count: 0 }\n";
  await writeFile(`${lab.directory.path}/cluster.yaml`, fewDaemons);
  await lab.run(["up", "--ports", "free", "--with", "tally"]);
  assert.match(await lab.run(["status"]), new RegExp(`Tally\\W+127.0.0.1:${port}`));
  await lab.run(["submit", "words.mjs"]);
  const table = /^words ?\WTally\W[\s\S]*^ +tea +2\b/m;
  await eventually(async () => table.exec(await lab.run(["results", "words"]))?.[0], timeouts.cluster, "Tally's table");
  assert.partialDeepStrictEqual(await readLosses(lab.command, "down"), [{ service: "tally", contents: { count: 2 } }]);
});
