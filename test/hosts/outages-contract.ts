/**
 * Runs a tracked word count on three machines. Meanwhile a cable is pulled, a machine is switched off,
 * and another version of the program takes over. In the end every sentence is acked.
 * STORM_LAB_CUT_SECONDS sets how long the cable is pulled.
 */
import assert from "node:assert/strict";
import { chmod, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { type RunningProcess, repositoryRoot, timeouts, waitForOutput } from "../kit/index.ts";
import { readAccount } from "../kit/recorded-word-count/account.ts";
import { Acked } from "../kit/recorded-word-count/acked.ts";

/** A running cluster of three machines, with the short classroom timeouts. */
export interface UnsteadyMachines {
  stormLab(...args: string[]): RunningProcess;
  /** A folder shared by all machines, as with NFS: its path on them, and on the test machine. */
  readonly shared: { readonly there: string; readonly here: string };
  /** Pulls the node's network cable. */
  unplug(node: string): Promise<void>;
  plug(node: string): Promise<void>;
  /** Switches the machine off. All its processes end at once, but its disk stays. */
  powerOff(node: string): Promise<void>;
  powerOn(node: string): Promise<void>;
  /** Gives every node another version of the program. */
  changePrograms(): Promise<void>;
}

const cutSeconds = Number(process.env.STORM_LAB_CUT_SECONDS ?? 12);
const perSecond = 100;
const topology = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");

export function describeOutagesContract(machines: () => UnsteadyMachines): void {
  const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
  const run = (...args: string[]): Promise<string> =>
    waitForOutput(machines().stormLab(...args), timeouts.largeCluster);

  /** Causes the outage halfway through a word count. */
  async function runDuringWordCount(name: string, seconds: number, outage: () => Promise<unknown>): Promise<string> {
    const { there, here } = machines().shared;
    const folder = join(here, name);
    await mkdir(folder);
    // The users of the machines write into this folder.
    await chmod(folder, 0o777);
    const sentences = perSecond * seconds;
    const options = ["--folder", join(there, name), "--sentences", `${sentences}`, "--rate", `${perSecond}`];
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
      await machines().unplug("node3");
      await new Promise<void>((resolve) => runtime.timers.after(cutSeconds * 1000, resolve));
      await machines().plug("node3");
    });
    context.diagnostic(summary);
  });

  it("loses nothing when a machine is switched off, and on again", async (context) => {
    const summary = await runDuringWordCount("power", 20, async () => {
      await machines().powerOff("node2");
      assert.match(await run("ps"), /^supervisor1 +node2 +(host unreachable|stopped) /m);
      await machines().powerOn("node2");
      assert.match(await run("up", "--yes"), /✓ node2: start (zookeeper2|its container)/);
    });
    context.diagnostic(summary);
  });

  it("loses nothing during an upgrade of storm-lab", async (context) => {
    const summary = await runDuringWordCount("upgrade", 30, async () => {
      await machines().changePrograms();
      const text = await run("upgrade", "--yes");
      assert.match(text, /✓ node3: put storm-lab at /);
    });
    context.diagnostic(summary);
  });

  it("upgrades first the host on which a daemon is stopped", async () => {
    await run("stop", "zookeeper3");
    await machines().changePrograms();
    assert.match(await run("upgrade", "--yes"), /✓ node3: put storm-lab at .*✓ node1: put storm-lab at /s);
  });
}
