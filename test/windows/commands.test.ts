/** Tests the commands not covered by first-day.test.ts. Those that run until Ctrl-C use Wine's console. */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { appendFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { unzipSync } from "fflate";
import { daemonTexts } from "../../src/cli/index.ts";
import { resultsTexts } from "../../src/storm/results/index.ts";
import { countUp, listProcessStates, readStatus } from "../e2e/cluster-reports.ts";
import { getQuestionStart } from "../hosts/wizard-questions.ts";
import { eventually, findFreeBlock, findFreePort, inOrder, textPattern, timeouts } from "../kit/index.ts";
import {
  interrupt,
  startWindows,
  stormLabCommand,
  type Windows,
  waitForPrintedText,
  windowsNode,
  windowsSkipped,
} from "./windows.ts";

const enter = "\r";
const down = "\u001b[B";

let windows: Windows;

describe("the commands on Windows", { skip: windowsSkipped }, () => {
  before(async () => {
    windows = await startWindows();
  });
  after(() => windows?.[Symbol.asyncDispose]());

  describe("the installation", testInstallation);
  describe("without a cluster", testWithoutCluster);
  describe("with a cluster", testWithCluster);
  it("leave no process and no file", async () => assert.deepEqual(await windows.listLeftovers(), []));
});

function testInstallation(): void {
  it("uses the system's language", async () => {
    const argv = ["cmd", "/c", "set LANG=& set STORM_LAB_LANG=&", ...stormLabCommand, "clusters"];
    assert.match(await windows.run(argv), /\p{Script=Han}/u);
  });

  it("puts a command on the PATH that cmd finds, and removes it", async () => {
    assert.match(await windows.stormLab("path", "add"), /Roaming\/npm\/storm-lab\.cmd/);
    assert.match(await windows.run(["cmd", "/c", "storm-lab", "version"]), /win32 x64/);
    const { files } = JSON.parse(await windows.stormLab("path", "remove", "-o", "json"));
    assert.match(String(files), /Roaming\/npm\/storm-lab\.cmd/);
    assert.equal(existsSync(join(windows.home, "AppData/Roaming/npm/storm-lab.cmd")), false);
  });

  it("looks for the named pipe of a container engine, and names Docker Desktop", async () => {
    await writeFile(join(windows.drive, "containers.yaml"), "target: containers\n");
    await using up = windows.start([...stormLabCommand, "up", "--file", "D:\\containers.yaml"]);
    await up.assertExit(3, timeouts.command);
    assert.match(up.stdout, /^✗ SL-CONTAINER-ENGINE .+pipe\/docker_engine.+\n.+\n.+Docker Desktop/);
  });

  it("reports that everything works here, without the user's name", async () => {
    await windows.stormLab("doctor", "--report", "report.zip");
    const text = String(
      Buffer.from(unzipSync(await readFile(join(windows.home, "report.zip")))["findings.json"] ?? []),
    );
    const { "find Java": java, ...others } = JSON.parse(text).trials as Record<string, string>;
    assert.deepEqual([java, ...Object.values(others)], ["none was found", ...Array(6).fill("works")]);
    assert.doesNotMatch(text, /李 雷/);
  });
}

function testWithoutCluster(): void {
  it("dev runs a topology again after a save", async () => {
    await windows.stormLab("new", "typescript", "words");
    await using dev = windows.openTerminal("dev", "words\\topology.ts");
    const totals = textPattern(resultsTexts.inAll, { total: /[\d,]+/ });
    await dev.waitFor(totals);
    await appendFile(join(windows.home, "words/topology.ts"), 'console.log("the second version");\n');
    await eventually(
      () => inOrder("the second version", totals).test(dev.raw) || undefined,
      timeouts.command,
      "the second run",
    );
    await interrupt(dev);
  });

  it("starts a Redis, which cannot refuse other users here, only with the user's consent", async () => {
    // Windows cannot run this empty file, so the error shows whether storm-lab has tried to.
    const folder = join(windows.home, ".storm-lab/packages/redis");
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, "redis-server.exe"), "");
    const local = ["local", "words\\topology.ts"];
    for (const [args, consent, code] of [
      [["up", "--yes"], undefined, "SL-SERVICE-EXPOSED"],
      [local, undefined, "SL-SERVICE-EXPOSED"],
      [local, "1", "SL-PROCESS-SPAWN"],
    ] as const) {
      const env = { STORM_LAB_EXPOSE_SERVICES: consent };
      await using run = windows.start([...stormLabCommand, ...args, "--with", "redis"], { env });
      await run.exit(timeouts.cluster);
      assert.equal(/SL-[A-Z-]+/.exec(run.stdout)?.[0], code, run.stdout);
    }
  });

  it("zookeeper reads Notepad's zoo.cfg, and finds the same data by backslashes and by slashes", async () => {
    const port = await findFreePort();
    const zk = (...args: string[]) => windows.stormLab("zk", ...args, "--server", `127.0.0.1:${port}`);
    for (const dataDir of ["D:\\\\zk\\\\data", "D:/zk/data"]) {
      const lines = ["tickTime=2000", `dataDir=${dataDir}`, `clientPort=${port}`, "admin.enableServer=false", ""];
      await writeFile(join(windows.drive, "zoo.cfg"), lines.join("\r\n"));
      await using server = windows.openTerminal("zookeeper", "--config", "D:\\zoo.cfg");
      await server.waitFor(textPattern(daemonTexts.serves, { port }));
      if (dataDir.includes("\\")) await zk("create", "/greeting", "你好");
      assert.match(await zk("get", "/greeting"), /^你好$/m);
      await interrupt(server);
    }
    assert.equal(existsSync(join(windows.drive, "zk/data/version-2/log.1")), true);
  });

  it("class serve accepts a student who joins", async () => {
    const port = `${await findFreePort()}`;
    await using serve = windows.openTerminal("class", "serve", "--address", "127.0.0.1", "--port", port);
    await serve.waitFor(/class join/);
    const args = ["class", "join", `127.0.0.1:${port}`, "--number", "7", "--name", "韩梅梅", "--yes"];
    await windows.run([...stormLabCommand, ...args], { env: { STORM_LAB_PIN: "246810" } });
    await windows.stormLab("lab", "start", "simulated", "--manual");
    assert.match(await windows.stormLab("class", "board", "-o", "json"), /"name": ?"韩梅梅"/);
    assert.match(await windows.stormLab("class", "leave"), / \w{8}\W+simulated\b/);
    await interrupt(serve);
  });
}

function testWithCluster(): void {
  it("init asks its questions, and names the .cmd file that starts the cluster", async () => {
    await using wizard = windows.openTerminal("init", "--ports", String(await findFreeBlock()));
    for (const question of ["targetAsk", "nameAsk", "sizesAsk", "paceAsk", "extrasAsk"] as const) {
      await waitForPrintedText(wizard, getQuestionStart(question));
      wizard.type(enter);
    }
    await waitForPrintedText(wizard, getQuestionStart("endingAsk"));
    wizard.type(down + enter);
    assert.equal(await wizard.exit(), 0);
    assert.match(wizard.text, /classroom\/start-all\.cmd/);
    await windows.stormLab("up", "--yes", "--cluster", "classroom");
  });

  it("DRPC answers, and status, logs, the page and the dashboard show its topology", async () => {
    await windows.stormLab("submit", "D:\\storm-lab\\labs\\drpc\\solution\\exclamation.ts", "exclaim");
    assert.match(await windows.stormLab("drpc", "call", "exclamation", "你好"), /^你好!$/m);
    const status = await readStatus(windows.stormLab);
    assert.equal(countUp(status, "zookeeper"), "3/3");
    assert.partialDeepStrictEqual(status.topologies, [{ name: "exclaim", status: "ACTIVE" }]);
    assert.match(await windows.stormLab("logs", "nimbus", "--grep", "Activating"), /Activating exclaim/);
    // Take the first line, because Wine passes the URL to this machine's xdg-open, which prints more.
    const [url = ""] = (await windows.stormLab("open")).split("\n");
    // To Wine, this test's process is another account's.
    assert.equal((await fetch(url)).status, 403);
    await windows.stormLab("allow", "user:all", "--service", "ui");
    assert.match(await (await fetch(url)).text(), /<script/);
    assert.match(await (await fetch(`${url}api/v1/topology/summary`)).text(), /"name":"exclaim"/);
    await using dashboard = windows.openTerminal("dashboard");
    await waitForPrintedText(dashboard, "exclaim");
    dashboard.type("q");
    assert.equal(await dashboard.exit(), 0);
  });

  it("doctor finds a stopped daemon", async () => {
    await windows.stormLab("stop", "drpc1");
    await using doctor = windows.start([...stormLabCommand, "doctor"]);
    await doctor.exit(timeouts.command);
    assert.match(doctor.stdout, /drpc1/);
    assert.doesNotMatch(doctor.stdout, /SL-DOCTOR-UNCHECKED/);
  });

  it("down does not kill an unrelated process that has reused a daemon's pid after a reboot", async () => {
    const script = 'require("fs").writeFileSync("D:/stranger", process.pid + "\\n"); setInterval(() => {}, 1000)';
    await using _stranger = windows.start([windowsNode, "-e", script]);
    const readPid = async () =>
      /^(\d+)\n/.exec(await readFile(join(windows.drive, "stranger"), "utf8").catch(() => ""))?.[1];
    const pid = await eventually(readPid, timeouts.process, "the stranger");
    const run = join(windows.home, ".storm-lab/clusters/classroom/run");
    const [, identity] = (await readFile(join(run, "ui1.pid.identity"), "utf8")).split(" ");
    await writeFile(join(run, "drpc1.pid"), `${pid}\n`);
    await writeFile(join(run, "drpc1.pid.identity"), `${pid} ${identity}`);
    assert.match(await listProcessStates(windows.stormLab), /^drpc1 node1 stopped$/m);
    await windows.stormLab("down", "--yes");
    assert.match(await windows.run(["tasklist"]), new RegExp(`^node\\.exe +${pid} `, "m"));
    await windows.run(["taskkill", "/F", "/PID", pid]);
  });
}
