/**
 * Runs a tracked word count on three machines. Meanwhile a cable is pulled, a machine is switched off,
 * and another version of the program takes over. In the end every sentence is acked.
 * STORM_LAB_CUT_SECONDS sets how long the cable is pulled.
 */

import assert from "node:assert/strict";
import { chmod, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { listProcessStates, readSteps } from "../e2e/cluster-reports.ts";
import { repositoryRoot, timeouts, waitForOutput } from "../kit/index.ts";
import { readAccount } from "../kit/recorded-word-count/account.ts";
import { Acked } from "../kit/recorded-word-count/acked.ts";
import {
  changeProgram,
  preinstallProgram,
  startKnownHosts,
  startStormLab,
  writeClusterFile,
} from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import type { SshHosts } from "./ssh-hosts.ts";

const cutSeconds = Number(process.env.STORM_LAB_CUT_SECONDS ?? 12);
const perSecond = 100;
const topology = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");

describe("a word count on SSH hosts with outages", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startKnownHosts();
    await preinstallProgram(lab);
    await writeClusterFile(lab, "pace: classroom\n");
    await run("up", "--yes");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const getHost = (number: number) => must(lab.hosts[number - 1], `node${number}`);
  const changePrograms = () => Promise.all(lab.hosts.map(({ disk }) => changeProgram(disk)));
  const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
  const run = (...args: string[]): Promise<string> => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);

  /** Causes the outage halfway through a word count. */
  async function runDuringWordCount(name: string, seconds: number, outage: () => Promise<unknown>): Promise<string> {
    const folder = join(lab.shared, name);
    await mkdir(folder);
    // The users of the machines write into this folder.
    await chmod(folder, 0o777);
    const sentences = perSecond * seconds;
    const options = ["--folder", folder, "--sentences", `${sentences}`, "--rate", `${perSecond}`];
    await run("submit", topology, ...options);
    const acked = new Acked(folder);
    await acked.reach(perSecond, "the first sentences to be acked");
    await outage();
    await acked.reach(sentences, `all ${sentences} sentences to be acked`);
    await run("kill", "recorded-word-count", "-w", "0");
    const account = await readAccount(folder, sentences);
    return `${name}: ${sentences} sentences acked; ${account.replays} replays counted ${account.surplus} words more`;
  }

  it("loses nothing while a host's network cable is unplugged", async (context) => {
    const summary = await runDuringWordCount("cable", cutSeconds + 10, async () => {
      getHost(3).unplug();
      await new Promise<void>((resolve) => runtime.timers.after(cutSeconds * 1000, resolve));
      getHost(3).plug();
    });
    context.diagnostic(summary);
  });

  it("loses nothing when a machine is switched off, and on again", async (context) => {
    const summary = await runDuringWordCount("power", 20, async () => {
      await getHost(2).powerOff();
      assert.match(await listProcessStates(run), /^supervisor1 node2 lost$/m);
      await getHost(2).powerOn();
      assert.match(await readSteps(run, "up", "--yes"), /^node2 start access2 .*zookeeper2/m);
    });
    context.diagnostic(summary);
  });

  it("loses nothing during an upgrade of storm-lab", async (context) => {
    await run("zk", "create", "/mine", "kept");
    const summary = await runDuringWordCount("upgrade", 30, async () => {
      await changePrograms();
      assert.match(await readSteps(run, "upgrade", "--yes"), /^node3 install /m);
    });
    assert.match(await run("zk", "get", "/mine"), /^kept$/m);
    context.diagnostic(summary);
  });

  it("upgrades first the host on which a daemon is stopped", async () => {
    await run("stop", "zookeeper3");
    await changePrograms();
    assert.match(await run("upgrade", "--yes"), /✓ node3\W.*bin\/storm-lab\n[\s\S]*✓ node1\W.*bin\/storm-lab\n/);
  });
});
