/**
 * Tests the dashboard in a real terminal with a real cluster: every view, a killed worker, a cluster that goes away,
 * and all ways to end.
 */

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { clusterEventTexts } from "../../src/storm/client/ui-snapshot.ts";
import { dashboardMessages as texts } from "../../src/tui/dashboard/index.ts";
import { type ClusterHome, createClusterHome } from "../e2e/cluster-processes.ts";
import { assertFails, eventually, pattern, repositoryRoot, testLanguage, textPattern, timeouts } from "../kit/index.ts";
import { large, live, openDashboard } from "./dashboard-terminal.ts";
import { tuiSkipped } from "./terminal.ts";

const steady = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");

const name = "recorded-word-count";
const rate = textPattern(texts.perSecond, { rate: /[1-9][\d.k]*/ });

async function withSteady(): Promise<ClusterHome> {
  const lab = await createClusterHome();
  await lab.up();
  await lab.run(["submit", steady, "--folder", lab.directory.path, "--sentences", "1000000", "--rate", "200"]);
  return lab;
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

describe("the dashboard", { skip: tuiSkipped }, () => {
  it("opens its views, shows a worker's death, runs commands, and reports that the cluster is down", async () => {
    await using lab = await withSteady();
    await using terminal = openDashboard(lab);
    await terminal.waitFor(live);
    await terminal.waitFor(/■\d+ ■\d+/);
    await terminal.waitFor(/node1 .*\n║ ● nimbus leader/);
    terminal.type("2");
    await terminal.waitFor(/recorded-word-count +● ACTIVE +3\/3/);
    terminal.type("\r");
    await terminal.waitFor(pattern`spout +║ +${rate} *│ +\S split .*\n.*●.*▶.*\n.* shuffle `);
    terminal.type("j\r");
    await terminal.waitFor(/› split bolt/);
    await terminal.waitFor(/\[\d+-\d+\] +node\d:\d+/);
    terminal.type("5");
    await terminal.waitFor(/● 127\.0\.0\.1:\d+ {2}leader/);
    await terminal.waitFor(/▸ storm\//);
    terminal.type("\r");
    await terminal.waitFor(/leader-lock\//);
    terminal.type("6");
    await terminal.waitFor(/nimbus\.log/);
    terminal.type("/gained\u001b");
    terminal.type("j\r");
    await terminal.waitFor(/gained leadership/);
    terminal.type("9");
    await terminal.waitFor(textPattern(clusterEventTexts["topology-submitted"], { name }));
    const worker = (await lab.listProcesses()).find(({ role }) => role === "worker");
    process.kill(worker?.pid ?? 0, "SIGKILL");
    await terminal.waitFor(pattern`✗ ${textPattern(clusterEventTexts["worker-ended"], { name })}`);
    terminal.type(":deactivate rec\t\r");
    await terminal.waitFor(textPattern(texts.confirm, { name }));
    terminal.type("recorded-word-count\r");
    await terminal.waitFor(pattern`\$ storm-lab deactivate ${name} {3}\(${textPattern(texts.exited, { code: 0 })}\)`);
    terminal.type("2");
    await terminal.waitFor(/◐ INACTIVE/);
    terminal.resize(160, 50);
    terminal.type("1");
    await terminal.waitFor(pattern`^ storm-lab › classroom › ${texts.overview} {60,}.*${live} *$`);
    await lab.run(["down", "--yes"]);
    await terminal.waitFor(pattern`✗ ${texts.disconnected}`);
    await lab.up("--zookeeper", "1", "--supervisors", "1");
    terminal.type("q");
    assert.equal(await terminal.exit(), 0);
    assert.equal(terminal.isAlternate, false);
    assert.match(terminal.raw, textPattern(texts.bye, { name: "classroom" }));
    assert.ok(terminal.raw.includes("\u001b[?25h\u001b[?1049l"), "the cursor and the screen are as they were");
  });
});

describe("the dashboard of an idle cluster", { skip: tuiSkipped }, () => {
  let lab: ClusterHome;
  before(async () => {
    lab = await createClusterHome();
    await lab.up();
  });
  after(() => lab[Symbol.asyncDispose]());

  it("restores the terminal on SIGTERM, leaves no process on SIGKILL, and prints plain text to a pipe", async () => {
    await using ended = openDashboard(lab, ["--read-only"], { size: large });
    await ended.waitFor(pattern`${texts.readOnly} +${live}`);
    ended.type("f\r\r");
    await ended.waitFor(textPattern(texts.refusedReadOnly, { command: "fault" }));
    process.kill(ended.pid, "SIGTERM");
    assert.equal(await ended.exit(), 143);
    assert.equal(ended.isAlternate, false);
    await using killed = openDashboard(lab);
    await killed.waitFor(live);
    const all = killed.listPids();
    process.kill(killed.pid, "SIGKILL");
    await killed.exit();
    await eventually(
      () => (all.some(isAlive) ? undefined : true),
      timeouts.process,
      "the dashboard's processes to be gone",
    );
    await assertFails(lab, ["dashboard"], "SL-USAGE");
    await using plain = lab.start(["dashboard"]);
    await plain.waitForLine(/ZooKeeper/, timeouts.process);
    plain.signal("SIGTERM");
    await plain.assertExit(143, timeouts.process);
    assert.ok(!plain.stdout.includes("\u001b"), "no sequences where there is no terminal");
  });

  it("handles the mouse, saves screens and recordings, and prints a fatal error on the restored terminal", async () => {
    const crash = encodeURIComponent("process.on('SIGUSR2', () => { throw new Error('on purpose'); })");
    await using terminal = openDashboard(lab, [], { env: { NODE_OPTIONS: `--import=data:text/javascript,${crash}` } });
    await terminal.waitFor(live);
    terminal.click(texts.logs[testLanguage]);
    await terminal.waitFor(/nimbus\.log/);
    terminal.type("x\u001b[B\u001b[B\r");
    await terminal.waitFor(pattern`● ${texts.recording}`);
    terminal.click("nimbus.log");
    terminal.click("nimbus.log");
    await terminal.waitFor(/gained leadership/);
    terminal.type("x\r");
    await terminal.waitFor(textPattern(texts.written, { path: /\S+\.txt/ }));
    terminal.type("x\u001b[B\u001b[B\r");
    await terminal.waitFor(textPattern(texts.recordingEnded));
    const read = (ending: string): string => {
      const name = readdirSync(lab.directory.path).find((each) => each.endsWith(ending)) ?? "";
      return readFileSync(join(lab.directory.path, name), "utf8");
    };
    assert.match(read(".txt"), pattern`^storm-lab › classroom › ${texts.logs} › node1 [^]*gained leadership`);
    const [head = "", ...events] = read(".cast").trimEnd().split("\n");
    assert.deepEqual(Object.keys(JSON.parse(head) as object), ["version", "width", "height", "timestamp", "env"]);
    const played = events.map((line) => (JSON.parse(line) as [number, string, string])[2]).join("");
    assert.match(played, /gained leadership/);
    terminal.type("M");
    await terminal.waitFor(textPattern(texts.mouseOff));
    assert.equal(terminal.hasMouse, false);
    terminal.type("M");
    await terminal.waitFor(textPattern(texts.mouseOn));
    assert.equal(terminal.hasMouse, true);
    process.kill(terminal.pid, "SIGUSR2");
    assert.equal(await terminal.exit(), 1);
    assert.deepEqual([terminal.isAlternate, terminal.hasMouse], [false, false]);
    assert.match(terminal.text, /on purpose/);
  });
});
