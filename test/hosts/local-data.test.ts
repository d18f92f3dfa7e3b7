/** Tests topologies whose state or input is on one host's local disk. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import type { ProcessRow } from "../../provision/index.ts";
import { exitCodes, must } from "../../src/platform/base/index.ts";
import { eventually, timeouts, waitForOutput } from "../kit/index.ts";
import { hostsHome, type NamedHosts, preinstallProgram, startNamedHosts, startStormLab } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { CountedFile, statefulTopology } from "./second-day/counted-file.ts";
import { fewDaemons } from "./services-contract.ts";

describe("a topology with files on one of three hosts", { skip: hostsSkipped }, () => {
  let lab: NamedHosts;
  let file: CountedFile;
  let args: string[];
  const run = (...args: string[]) => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);
  const findHost = (node: string) =>
    must(
      lab.hosts.find(({ name }) => name === node),
      node,
    );
  const waitForStatus = (pattern: RegExp) =>
    eventually(async () => pattern.test(await run("status")) || undefined, timeouts.cluster, `status with ${pattern}`);

  async function refuse(...args: string[]): Promise<string> {
    await using child = startStormLab(lab, ...args);
    await child.assertExit(exitCodes.refused, timeouts.largeCluster);
    return child.stderr;
  }

  async function listWorkerNodes(): Promise<string[]> {
    const rows: ProcessRow[] = JSON.parse(await run("ps", "-o", "json"));
    return [...new Set(rows.flatMap(({ role, node }) => (role === "worker" ? [node] : [])))];
  }

  async function countMore(): Promise<void> {
    file.forgetTotals();
    file.append(50);
    await eventually(async () => file.compare().missing === 0 || undefined, timeouts.cluster, "true totals");
  }

  async function kill(name: string, waitSecs = 0): Promise<void> {
    await run("kill", name, "-w", `${waitSecs}`);
    await eventually(async () => (await listWorkerNodes()).length === 0 || undefined, timeouts.cluster, "no workers");
  }

  before(async () => {
    lab = await startNamedHosts({}, `pace: classroom\n${fewDaemons}`);
    await preinstallProgram(lab);
    await run("up", "--yes");
    const input = join(lab.shared, "input.txt");
    const totals = join(lab.shared, "totals");
    file = new CountedFile(input, totals);
    args = [statefulTopology, input, totals];
  });
  after(() => lab?.[Symbol.asyncDispose]());

  let dataHost = "";

  it("runs all its workers on the host of its SQLite state, without an error", async () => {
    file.append(50);
    await run("submit", ...args);
    await countMore();
    const nodes = await listWorkerNodes();
    assert.equal(nodes.length, 1);
    dataHost = nodes[0] ?? "";
    const status = await run("status");
    assert.match(status, new RegExp(`Fully Scheduled on ${dataHost} \\(storm-lab.topology.host\\)`));
    assert.doesNotMatch(status, /✗/);
  });

  it("reports that it waits for its state's host, then resumes its totals, even after a new submit", async () => {
    await kill("stateful");
    await findHost(dataHost).powerOff();
    await run("submit", ...args);
    await waitForStatus(new RegExp(`host is ${dataHost}, but no supervisor is running on that host`));
    await waitForStatus(
      /✗ the state of topology "stateful" in \S+ is unavailable .*\n.*storm-lab submit .* --replace --fresh --conf /,
    );
    await findHost(dataHost).powerOn();
    await run("up", "--yes");
    await countMore();
  });

  it("forgets its totals with --fresh, on the host of its file", async () => {
    await run("kill", "stateful", "-w", "0");
    const input = join(lab.shared, "fresh-input.txt");
    const totals = join(lab.shared, "fresh-totals");
    file = new CountedFile(input, totals);
    file.append(50);
    await run("submit", "--fresh", statefulTopology, input, totals);
    await countMore();
    assert.equal(file.compare().surplus, 0);
    assert.deepEqual(await listWorkerNodes(), [dataHost]);
  });

  it("stops when its file vanishes, and starts without a problem on another host after --fresh", async () => {
    await run("ssh", dataHost, `rm ${hostsHome}/state/stateful.db*`);
    await run("rebalance", "stateful", "-w", "0", "-n", "1");
    await waitForStatus(/✗ .*stateful.*state file \S+stateful.db no longer exists/);
    await kill("stateful");
    const other = dataHost === "node2" ? "node3" : "node2";
    const elsewhere = ["submit", "-c", `storm-lab.topology.host=${other}`, ...args];
    assert.match(await refuse(...elsewhere), /SL-STATE-MISMATCH.*it no longer exists in/s);
    await run(...elsewhere, "--fresh");
    await waitForStatus(new RegExp(`^[^✗]*Fully Scheduled on ${other}`));
    await kill("stateful");
  });

  it("returns to the host whose file its FileSpout has read, and reads no line twice", async () => {
    const totals = join(lab.shared, "other-totals");
    file = new CountedFile(join(findHost("node3").disk, "opt", "input.txt"), totals);
    const options = ["--name", "reader", "-c", "topology.state.provider=memory", "-c", "topology.workers=1"];
    const submit = (...conf: string[]) =>
      run("submit", ...options, ...conf, statefulTopology, "/opt/input.txt", totals);
    file.append(50);
    await submit("-c", "storm-lab.topology.host=node3");
    await countMore();
    assert.match(
      await refuse("migrate", "apache-storm", "--yes"),
      /"reader" reads \/opt\/input.txt, which exists on node3 but not on node2/,
    );
    await kill("reader", 3);
    await run("stop", "supervisor2");
    await submit("--accept-state-loss");
    await waitForStatus(/host is node3, but no supervisor is running on that host/);
    await run("start", "supervisor2");
    // The state in memory starts empty, so it must hold exactly the new lines.
    file = new CountedFile(join(findHost("node3").disk, "opt", "input.txt"), totals);
    await countMore();
    assert.equal(file.compare().surplus, 0);
  });
});
