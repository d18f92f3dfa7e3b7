/** Reads and writes the files through which commands and daemons agree on whether a local cluster is idle. */
import { pause, type Runtime, readTextIfExists, replaceFile, type Scope } from "../../src/runtime/index.ts";
import type { DesiredFile } from "../../src/software/index.ts";
import type { IdleStop } from "../../src/storm/health/index.ts";
import { parseIdleLimitMs } from "../cluster/idle-limit.ts";

/** Returns the paths of these files in a cluster's `folder`. */
export function getIdlePaths(folder: string) {
  return {
    /** The limit, such as `2h`. `up` writes it, and running daemons notice a change. */
    limit: `${folder}/conf/idle-stop`,
    /** The time of the last use, in milliseconds since the epoch. */
    lastUse: `${folder}/run/last-use`,
    /** Exists while one daemon is having the cluster stopped, so that the others do not try as well. */
    claim: `${folder}/run/idle-claim`,
    /** Exists from an idle stop until a daemon starts. It holds the limit and the time of the stop. */
    stopped: `${folder}/run/idle-stopped`,
    log: `${folder}/node1/logs/idle-stop.log`,
  };
}

/** Returns the file that `up` writes for `limit`. A cluster that has never had a limit needs none. */
export async function listIdleLimitFiles({ fs }: Runtime, folder: string, limit: string): Promise<DesiredFile[]> {
  const path = getIdlePaths(folder).limit;
  return limit === "off" && (await fs.stat(path)) === null ? [] : [{ path, text: `${limit}\n` }];
}

/** Returns the limit that `up` has set, such as `2h`, or `off`. */
async function readIdleLimit({ fs }: Runtime, folder: string): Promise<string> {
  return (await readTextIfExists(fs, getIdlePaths(folder).limit))?.trim() ?? "off";
}

/** Records that the cluster is in use now. Never rejects. */
export async function recordUse({ fs, clock }: Runtime, folder: string): Promise<void> {
  // Best effort: a command must also work on a full disk. A failed write leaves an empty file, which counts as use.
  await fs.writeFile(getIdlePaths(folder).lastUse, Buffer.from(`${Math.round(clock.nowMs())}\n`)).catch(() => {});
}

/** Returns true if the cluster has a limit, and has certainly not been used for that long. */
export async function isPastIdleLimit(runtime: Runtime, folder: string): Promise<boolean> {
  const limitMs = parseIdleLimitMs(await readIdleLimit(runtime, folder));
  if (limitMs === null) return false;
  const lastUseMs = Number.parseInt((await readTextIfExists(runtime.fs, getIdlePaths(folder).lastUse)) ?? "", 10);
  // A use may be recorded up to one interval late.
  return runtime.clock.nowMs() - lastUseMs > limitMs + getIntervalMs(limitMs);
}

/** Records that the cluster is being stopped now for having been idle. */
export async function recordIdleStop(runtime: Runtime, folder: string): Promise<void> {
  const text = `${await readIdleLimit(runtime, folder)} ${Math.round(runtime.clock.nowMs())}\n`;
  await replaceFile(runtime.fs, getIdlePaths(folder).stopped, Buffer.from(text));
}

/** Returns null unless the cluster was stopped for being idle, and has not been started since. */
export async function readIdleStop({ fs }: Runtime, folder: string): Promise<IdleStop | null> {
  const [, limit, atMs] = /^(\w+) (\d+)$/m.exec((await readTextIfExists(fs, getIdlePaths(folder).stopped)) ?? "") ?? [];
  return limit === undefined ? null : { limit, atMs: Number(atMs) };
}

/**
 * Calls `step` at once, and then at least once a minute until `scope` closes, whenever the cluster has a limit. `isNew`
 * is true if the limit has changed since the previous call. Resolves after the first call, and never rejects.
 */
export async function repeatWhileLimited(
  runtime: Runtime,
  scope: Scope,
  folder: string,
  step: (isNew: boolean) => Promise<void>,
): Promise<void> {
  let limitMs: number | null = null;
  const run = async (): Promise<void> => {
    try {
      const before = limitMs;
      limitMs = parseIdleLimitMs(await readIdleLimit(runtime, folder));
      if (limitMs !== null) await step(limitMs !== before);
    } catch (error) {
      // Best effort: a file server may be away for a while, and the next step tries again.
      runtime.log.warn("Could not check whether the cluster is idle", { error });
    }
  };
  await run();
  scope.spawn(async () => {
    for (;;) {
      await pause(runtime.timers, getIntervalMs(limitMs), scope.signal);
      if (scope.signal.aborted) return;
      await run();
    }
  });
}

const intervalMaxMs = 60_000;
/** A short limit is checked at least this many times. */
const stepsPerLimit = 4;

function getIntervalMs(limitMs: number | null): number {
  return Math.min(intervalMaxMs, (limitMs ?? Infinity) / stepsPerLimit);
}
