/** Interrupts `storm-lab migrate` with kill -9 at each step, and reruns it so that it resumes. */

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { migrationTexts } from "../../../../provision/migrate/index.ts";
import { runtime } from "../../../e2e/zookeeper-process.ts";
import { hostsHome, startStormLab } from "../../../hosts/control-machine.ts";
import type { SshHosts } from "../../../hosts/ssh-hosts.ts";
import { eventually, textPattern, timeouts, waitForOutput } from "../../../kit/index.ts";
import { names } from "./word-counts.ts";

export interface Interruption {
  /** Matches the beginning of the step's text, which is English in JSON. */
  readonly step: RegExp;
  /** An extra condition for killing the command once the step has begun. Default: kill immediately. */
  readonly isDue?: (lab: SshHosts, startedMs: number) => boolean;
}

function hasSavepoint({ localHome }: SshHosts, name: string): boolean {
  return existsSync(join(localHome, ".storm-lab/clusters/three/migration/topologies", `${name}.savepoint`));
}

/**
 * Returns whether nimbus's log matches `pattern` for a topology submitted after `sinceMs`. The pattern's group captures
 * the time in the topology's id. The log is read directly, because a command would be too slow to catch the brief
 * phases of a restore.
 */
function isLogged({ hosts }: SshHosts, pattern: string, sinceMs: number): boolean {
  const log = readFileSync(join(hosts[0]?.disk ?? "", hostsHome, "clusters/three/node1/logs/nimbus.log"), "utf8");
  return [...log.matchAll(new RegExp(pattern, "gi"))].some(([, seconds]) => Number(seconds) * 1000 >= sinceMs);
}

const matchStep = (key: keyof typeof migrationTexts, topology?: string) =>
  textPattern(migrationTexts[key], topology === undefined ? {} : { names: topology }, "en");

const submitted = `Activating ${names.stateful}: ${names.stateful}-\\d+-(\\d+)`;
const activated = `TRANSITION: ${names.trident}-\\d+-(\\d+) .*\\bactivate`;

/** The new engine has the topology, but the positions of its savepoint are not restored yet. */
export const duringRestore: Interruption = {
  step: matchStep("submit", names.stateful),
  isDue: (lab, startedMs) => isLogged(lab, submitted, startedMs),
};

/** One interruption for each step, in plan order. */
export const atEachStep: readonly Interruption[] = [
  { step: matchStep("keep") },
  {
    step: matchStep("savepoint", names.stateful),
    isDue: (lab) => hasSavepoint(lab, names.stateful),
  },
  { step: matchStep("savepoint", names.trident) },
  { step: matchStep("stop") },
  { step: matchStep("daemons") },
  { step: /node1: \w+ zookeeper1 \(\D/ },
  { step: /[^"]*ZooKeeper, nimbus/ },
  duringRestore,
  { step: matchStep("submit", names.java) },
  {
    step: matchStep("submit", names.trident),
    isDue: (lab, startedMs) => isLogged(lab, activated, startedMs),
  },
];

/** Runs `migrate` with `args` once for each interruption, and then to its end. */
export async function migrateWithInterruptions(
  lab: SshHosts,
  args: readonly string[],
  interruptions: readonly Interruption[],
): Promise<void> {
  const start = () => startStormLab(lab, "migrate", ...args, "--yes", "--wait-time-secs", "10", "--output", "ndjson");
  for (const { step, isDue = () => true } of interruptions) {
    const startedMs = runtime.clock.nowMs();
    await using command = start();
    await command.waitForLine(new RegExp(`^(?=.*"state":"begin").*"text":"${step.source}`), timeouts.job);
    await eventually(() => isDue(lab, startedMs) || undefined, timeouts.job, `the moment to interrupt "${step}"`);
    await command.kill();
    assert.equal((await command.ended).signal, "SIGKILL", `migrate had ended before it was killed at "${step}"`);
  }
  await waitForOutput(start(), timeouts.test);
}
