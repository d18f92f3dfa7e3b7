/**
 * Breaks a cluster on three hosts in everyday ways, and follows only the printed advice. Each case must end with the
 * right totals from a Java topology. The cases share one cluster, as the lessons of a term do.
 */
import { symlink } from "node:fs/promises";
import { userInfo } from "node:os";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { timeouts, waitForOutput } from "../../kit/index.ts";
import { preinstallProgram, startNamedHosts, startStormLab } from "../control-machine.ts";
import { hostsSkipped } from "../hosts-skipped.ts";
import { useQuickJava } from "../quick-java.ts";
import { recover, type Situation, type StartCommand } from "./follow-advice.ts";
import { Machines } from "./machines.ts";
import { assertTotals, writeTotalsProject } from "./totals.ts";

describe("following the advice repairs a cluster on hosts", { skip: hostsSkipped }, () => {
  let machines: Machines;
  /** The arguments of `submit` for the Java topology. */
  let program: string[];
  const start: StartCommand = (...args) => startStormLab(machines.lab, ...args);
  const run = (...args: string[]) => waitForOutput(start(...args), timeouts.largeCluster);

  before(async () => {
    const lab = await startNamedHosts(useQuickJava(), "pace: classroom\n");
    machines = new Machines(lab);
    await preinstallProgram(lab);
    await symlink(join(userInfo().homedir, ".m2"), join(lab.localHome, ".m2"));
    program = await writeTotalsProject(lab.localHome);
    await run("up", "--yes");
    await run("submit", ...program);
    await assertTotals(start);
  });
  after(() => machines?.lab[Symbol.asyncDispose]());

  const situations: Record<string, Situation> = {
    "a supervisor is killed": {
      cause: () => run("fault", "kill", "supervisor1"),
      expected: /✗ supervisor1 on node2 is not running/,
    },
  };

  for (const [title, situation] of Object.entries(situations))
    it(`when ${title}`, async () => {
      await recover(start, situation);
      await assertTotals(start);
    });
});
