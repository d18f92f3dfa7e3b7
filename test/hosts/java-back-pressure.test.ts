/**
 * Checks that each host rewrites Storm's classes for itself, and its workers exchange tuples with those of another
 * host.
 */
import { it } from "node:test";
import { checkBackPressure } from "../interop/engines/back-pressure-case.ts";
import { timeouts, waitForOutput } from "../kit/index.ts";
import { preinstallProgram, startNamedHosts, startStormLab } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

it("Java counts are exact on hosts under back pressure, before and after a kill", { skip: hostsSkipped }, async () => {
  await using lab = await startNamedHosts({}, "pace: classroom\n");
  const run = (...args: string[]) => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);
  await preinstallProgram(lab);
  await run("up", "--yes");
  await checkBackPressure(run);
});
