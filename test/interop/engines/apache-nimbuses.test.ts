/**
 * Runs two nimbuses of Apache Storm, each on its own host.
 * The leader is killed with kill -9, and the other one must have all that it needs.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { preinstallProgram, startKnownHosts, startStormLab, writeClusterFile } from "../../hosts/control-machine.ts";
import type { SshHosts } from "../../hosts/ssh-hosts.ts";
import { eventually, repositoryRoot, timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { quickHosts, quickJava } from "./engine.ts";

const wordCount = join(repositoryRoot, "labs/02-word-count/solution/topology.ts");
const plan = `engine: apache-storm
zookeeper: { servers: 1 }
nimbus: { count: 2 }
supervisors: { count: 2, slots: 2 }
${quickJava}`;
/** The exit code of a command that has found no leader in time. */
const noLeader = 4;

describe("two Apache Storm nimbuses", { skip: interopSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startKnownHosts(quickHosts);
    await preinstallProgram(lab);
    await writeClusterFile(lab, plan);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const run = (...args: string[]): Promise<string> => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);

  /** Returns `nimbus1`, `nimbus2`, or undefined if neither leads. */
  const findLeader = async (): Promise<string | undefined> => {
    const [, address] = /nimbus: ([\d.]+):\d+ leads/.exec(await run("status")) ?? [];
    const index = lab.hosts.findIndex((host) => host.address === address);
    return index === -1 ? undefined : `nimbus${index + 1}`;
  };

  it("come up, and one of them leads", async () => {
    await run("up", "--yes");
    // `up` waits for a leader only. The other nimbus may still be starting.
    const isReady = async () => /leads, 1 more can take over/.test(await run("status")) || undefined;
    await eventually(isReady, timeouts.largeCluster, "a nimbus that can take over");
  });

  it("fail over right after a submit; commands wait for the new leader, or report that there is none", async (context) => {
    await run("submit", "--no-wait", wordCount);
    const first = await findLeader();
    await run("fault", "kill", String(first));
    const isListed = async () => {
      await using list = startStormLab(lab, "list");
      const { code } = await list.exit(timeouts.largeCluster);
      context.diagnostic(`list: ${code} ${list.stderr}`);
      if (code === 0) return /^word-count +ACTIVE/m.test(list.stdout) || undefined;
      assert.equal(code, noLeader, list.stderr);
      assert.match(list.stderr, /SL-NIMBUS-LEADER-NOT-FOUND/);
      return undefined;
    };
    await eventually(isListed, timeouts.largeCluster, "the list by the other nimbus");
    assert.notEqual(await findLeader(), first);
    await run("submit", "--name", "second", wordCount);
    const hasStarted = async () => /^worker .* second/m.test(await run("ps")) || undefined;
    await eventually(hasStarted, timeouts.largeCluster, "a worker of what the other nimbus was given");
  });
});
