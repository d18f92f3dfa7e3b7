/** Tests topologies whose state or input is on one host's local disk. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import type { ProcessRow } from "../../provision/index.ts";
import { exitCodes, must } from "../../src/platform/base/index.ts";
import type { ProblemCode } from "../../src/storm/health/index.ts";
import { findProblem, isSettled, type ReportedStatus, waitForStatus } from "../e2e/cluster-reports.ts";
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
  const waitForProblem = (code: ProblemCode, ...values: string[]) =>
    waitForStatus(run, (status) => findProblem(status, code, ...values));
  /** Waits until the topology waits for its host, and has no worker elsewhere. */
  const waitForHost = (host: string) =>
    waitForStatus(run, ({ topologies: [first] }) => first?.workers === 0 && first.scheduling.includes(host));
  const isRunningOn = (status: ReportedStatus, host: string) =>
    isSettled(status) && status.topologies.some(({ workers, scheduling }) => workers > 0 && scheduling.includes(host));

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
    await waitForStatus(run, (status) => isRunningOn(status, dataHost));
  });

  it("reports that it waits for its state's host, then resumes its totals, even after a new submit", async () => {
    await kill("stateful");
    await findHost(dataHost).powerOff();
    await run("submit", ...args);
    await waitForHost(dataHost);
    const status = await waitForProblem("SL-DOCTOR-STATE-UNREACHABLE", "stateful", dataHost);
    const { next } = findProblem(status, "SL-DOCTOR-STATE-UNREACHABLE") ?? {};
    assert.match(next?.text ?? "", /storm-lab submit .* --replace --fresh --conf /);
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

  it("stops when its file vanishes, and starts over without a problem on another host", async () => {
    await run("ssh", dataHost, `rm ${hostsHome}/state/stateful.db*`);
    await run("rebalance", "stateful", "-w", "0", "-n", "1");
    await waitForStatus(run, ({ problems }) =>
      problems.some(({ severity, what }) => severity === "error" && /SL-STATEFUL-FILE-GONE|stateful\.db/.test(what)),
    );
    await kill("stateful");
    const other = dataHost === "node2" ? "node3" : "node2";
    await using elsewhere = startStormLab(lab, "submit", "-c", `storm-lab.topology.host=${other}`, ...args);
    await elsewhere.assertExit(0, timeouts.largeCluster);
    assert.match(elsewhere.stderr, /\Wcount\W.*stateful\.db/);
    await waitForStatus(run, (status) => isRunningOn(status, other));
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
    assert.match(await refuse("migrate", "apache-storm", "--yes"), /reader.*\/opt\/input.txt.* node3 .* node2/);
    await kill("reader", 3);
    await run("stop", "supervisor2");
    await submit();
    await waitForHost("node3");
    await run("start", "supervisor2");
    await countMore();
    assert.equal(file.compare().surplus, 0);
  });
});
