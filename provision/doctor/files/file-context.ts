/** Defines what the checks of zoo.cfg and of storm.yaml have in common. */

import type { Runtime } from "../../../src/runtime/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import type { Attempts } from "../attempts.ts";
import type { Installation } from "../hand-built/installation.ts";
import type { LocalDaemon } from "../hand-built/local-daemons.ts";
import type { PortProbe } from "../hand-built/port-probe.ts";
import type { Machine } from "../machine.ts";
import type { FileVerdict } from "./judge-files.ts";

export interface FileContext {
  readonly runtime: Runtime;
  readonly machine: Machine;
  readonly attempts: Attempts;
  /** Apache's daemons on this machine. */
  readonly daemons: readonly LocalDaemon[];
}

export interface FileResults {
  readonly verdicts: readonly FileVerdict[];
  readonly findings: readonly Problem[];
  /** The connections that were tried. Their failures are reported together, once for each machine. */
  readonly probes: readonly PortProbe[];
  /** True if the files belong to a cluster that somebody has installed here or started. */
  readonly isInUse: boolean;
}

/** A daemon that cannot use its configuration exits within this time, even on a busy machine. */
const startupMs = 20_000;

/** Returns true if a daemon with this role has survived its start with the file as it is now. */
export function hasStarted(
  { clock }: Runtime,
  { daemons, outdated }: Installation,
  role: LocalDaemon["role"],
): boolean {
  return daemons.some(
    (daemon) =>
      daemon.role === role &&
      !outdated.includes(daemon) &&
      clock.nowMs() - (daemon.startedAtMs ?? Infinity) > startupMs,
  );
}
