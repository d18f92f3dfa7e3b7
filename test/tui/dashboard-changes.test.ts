/** Changes a real cluster in all usual ways, and checks that each view of the dashboard follows. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import { clusterEventTexts } from "../../src/storm/client/ui-snapshot.ts";
import { dashboardMessages as texts } from "../../src/tui/dashboard/index.ts";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { inOrder, pattern, repositoryRoot, textPattern } from "../kit/index.ts";
import { large, openDashboard } from "./dashboard-terminal.ts";
import { tuiSkipped } from "./terminal.ts";

const steady = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");

const slots = (used: number) => textPattern(texts.used, { used, total: 8 });
const error = /.*no such number/;

/** A topology whose bolt throws on every tenth number. */
const faulty = `import { BaseRichBolt, BaseRichSpout, TopologyBuilder } from "storm-lab";
class Numbers extends BaseRichSpout {
  number = 0;
  dueMs = 0;
  open(conf, context, collector) { this.collector = collector; }
  declareOutputFields(declarer) { declarer.declare(["number"]); }
  nextTuple() {
    if (performance.now() < this.dueMs) return;
    this.dueMs = performance.now() + 10;
    this.collector.emit([++this.number], this.number);
  }
}
class Faulty extends BaseRichBolt {
  prepare(conf, context, collector) { this.collector = collector; }
  execute(tuple) {
    if (tuple.getValue(0) % 10 === 0) { this.collector.reportError(new Error("no such number")); this.collector.fail(tuple); }
    else this.collector.ack(tuple);
  }
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("numbers", () => new Numbers());
  builder.setBolt("faulty", () => new Faulty()).shuffleGrouping("numbers");
  return { name: "faulty", conf: { "topology.max.spout.pending": 10 }, topology: builder.createTopology() };
};
`;

describe("the dashboard, while the cluster changes", { skip: tuiSkipped }, () => {
  it("shows submitted, rebalanced and failing topologies, and a killed ZooKeeper server", async () => {
    await using lab = await createClusterHome();
    await lab.up();
    await using terminal = openDashboard(lab, [], { size: large });
    await terminal.waitFor(pattern`${slots(0)}[^]*${texts.noTopology}`);
    await lab.run(["submit", steady, "--folder", lab.directory.path, "--sentences", "1000000", "--rate", "200"]);
    await terminal.waitFor(
      pattern`■\d+ recorded-word[^]*recorded-word-count +● ACTIVE +3/3 .* ${slots(3)}[^]*${texts.tuplesPerSecond}[^]*███`,
    );
    await lab.run(["rebalance", "recorded-word-count", "-w", "0", "-n", "1"]);
    await terminal.waitFor(pattern`recorded-word-count +● ACTIVE +1/1 .* ${slots(1)}`);
    await writeFile(lab.directory.join("faulty.ts"), faulty);
    await lab.run(["submit", "faulty.ts"]);
    await terminal.waitFor(pattern`${slots(2)}[^]*✗ faulty +1/1`);
    await terminal.waitFor(/● recorded-word-count +1\/1 +\d+\.\d+ +split \d+\.\d+/);
    const failed = { component: "faulty", name: "faulty" };
    await terminal.waitFor(pattern`✗ ${textPattern(clusterEventTexts.error, failed)}${error}`);
    terminal.type("2");
    await terminal.waitFor(/faulty +✗ ACTIVE +1\/1[\s\S]*recorded-word-count +● ACTIVE +1\/1/);
    terminal.type("/faulty\r\r");
    await terminal.waitFor(
      inOrder(
        pattern`✗ ${problemPattern("SL-DOCTOR-COMPONENT-ERROR", { component: "faulty", topology: "faulty", error })}`,
        /✗ faulty +1 +0 +[\d.]+ +[\d.]+ +[1-9]\d* /,
      ),
    );
    terminal.type("j\r");
    await terminal.waitFor(pattern`faulty bolt[^]*✗ ${textPattern(texts.errorAgo, { where: /node\d:\d+/, error })}`);
    terminal.type("5");
    await terminal.waitFor(/● .* leader[\s\S]*supervisor node2 +0x[0-9a-f]+/);
    process.kill(await lab.getPid("zookeeper1"), "SIGKILL");
    await terminal.waitFor(pattern`✗ \S+ +${texts.down}`);
    terminal.type("1");
    await terminal.waitFor(pattern`node1 .*\n.*\n║ ✗ ZooKeeper ${texts.down}`);
    await lab.run(["kill", "faulty", "-w", "0"]);
    await terminal.waitFor(
      pattern`${slots(1)}[^]*● ${textPattern(clusterEventTexts["topology-removed"], { name: "faulty" })}`,
    );
  });
});
