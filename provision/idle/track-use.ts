/**
 * Records the use of a local cluster, and stops it when it is idle. Commands and daemons do this on a timer, so it
 * needs no process of its own.
 */
import { basename, dirname } from "../../src/platform/base/paths.ts";
import { FsError, type Runtime, Scope } from "../../src/runtime/index.ts";
import { pidFileVariable } from "../machine/managed-process.ts";
import { getIdlePaths, isPastIdleLimit, recordUse, repeatWhileLimited } from "./idle-files.ts";

export { readIdleStop } from "./idle-files.ts";

export interface IdleWatch extends AsyncDisposable {
  /** Reports a client's request. It only sets a flag, so it can be called for every request. */
  readonly onUse: () => void;
}

/**
 * Counts this command as use of the cluster in `folder` for as long as the process runs. Does nothing in a daemon, a
 * worker, or a program that one of them has started. Never rejects.
 */
export async function trackCommand(runtime: Runtime, folder: string): Promise<void> {
  if (runtime.processes.environment[pidFileVariable]) return;
  await repeatWhileLimited(runtime, new Scope(runtime), folder, () => recordUse(runtime, folder));
}

/**
 * Watches the cluster of the daemon that has this `pidFile`. The daemon's start counts as use. Every daemon watches,
 * because labs kill any of them. Does nothing for a daemon outside a cluster's folder.
 */
export async function watchIdleCluster(runtime: Runtime, pidFile: string): Promise<IdleWatch> {
  const scope = new Scope(runtime);
  let isUsed = false;
  const [, folder] = /^(.*\/clusters\/[^/]+)\/(?:run|zk-data)\//.exec(pidFile) ?? [];
  if (folder !== undefined) {
    await runtime.fs.remove(getIdlePaths(folder).stopped);
    await repeatWhileLimited(runtime, scope, folder, async (isNew) => {
      if (isUsed || isNew) {
        isUsed = false;
        await recordUse(runtime, folder);
      } else if ((await isPastIdleLimit(runtime, folder)) && (await claimStop(runtime, folder)))
        await launchStop(runtime, folder);
    });
  }
  return {
    onUse: () => {
      isUsed = true;
    },
    [Symbol.asyncDispose]: () => scope.close(),
  };
}

/** How long after a failed attempt to stop the cluster the next one is made. */
const retryMs = 5 * 60_000;

/** Returns true for only one of the daemons that call it. */
async function claimStop({ fs, clock }: Runtime, folder: string): Promise<boolean> {
  const { claim } = getIdlePaths(folder);
  try {
    await (await fs.open(claim, "create-new")).close();
    return true;
  } catch (error) {
    if (!(error instanceof FsError) || error.code !== "EEXIST") throw error;
    if (clock.nowMs() - ((await fs.stat(claim))?.modifiedMs ?? Infinity) > retryMs) await fs.remove(claim);
    return false;
  }
}

/** With these, the command would count as one of the cluster's processes, and would stop itself. */
const daemonVariables = [pidFileVariable, "STORM_LAB_FAULTS", "STORM_LAB_NODE"];

/** Starts the command that stops the cluster. It outlives this daemon. */
async function launchStop({ processes }: Runtime, folder: string): Promise<void> {
  const { log } = getIdlePaths(folder);
  const home = dirname(dirname(folder));
  const inherited = Object.entries(processes.environment).flatMap(([name, value]) =>
    value === undefined || daemonVariables.includes(name) ? [] : [[name, value] as const],
  );
  await processes.spawn({
    program: "storm-lab",
    args: ["down", "--if-idle", "--cluster", basename(folder)],
    cwd: home,
    inheritsEnv: false,
    env: { ...Object.fromEntries(inherited), STORM_LAB_HOME: home },
    detached: true,
    output: { stdout: log, stderr: log },
  });
}
