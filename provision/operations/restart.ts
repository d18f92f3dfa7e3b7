/** Restarts daemons and workers. A worker is started by its supervisor, so its restart can only be awaited. */
import { defineError, exitCodes, suggest, suggestCommand } from "../../src/platform/base/index.ts";
import { type Runtime, waitFor } from "../../src/runtime/index.ts";
import type { ProcessRow, Site } from "../site/site.ts";

/** A supervisor waits up to 30 seconds before it relaunches a worker that has exited repeatedly. */
const relaunchTimeoutMs = 60_000;
const pollMs = 250;

/**
 * Returns the ids of the restarted processes. Workers that are restarted together with their supervisor are neither
 * awaited nor returned. Throws SL-WORKER-RESTART, before anything is stopped if a worker's supervisor is not running.
 */
export async function restartProcesses(
  runtime: Runtime,
  site: Pick<Site, "list" | "start" | "stop">,
  rows: readonly ProcessRow[],
  cluster: string,
): Promise<string[]> {
  const workers = rows.filter(({ role, node }) => role === "worker" && findSupervisor(rows, node) === undefined);
  const before = workers.length === 0 ? [] : await site.list();
  for (const { id, node } of workers) {
    const supervisor = findSupervisor(before, node);
    if (supervisor !== undefined && supervisor.state !== "running") throw noSupervisorError(id, supervisor, cluster);
  }
  await site.stop(rows);
  const ids = new Set(rows.map(({ id }) => id));
  const daemons = await site.start((await site.list()).filter(({ id, role }) => role !== "worker" && ids.has(id)));
  if (workers.length === 0) return daemons;
  let progress = { started: [] as ProcessRow[], missing: workers };
  const wait = { what: "the restarted workers", intervalMs: pollMs, timeoutMs: relaunchTimeoutMs };
  await waitFor(runtime, wait, async () => {
    progress = matchSuccessors(workers, before, await site.list());
    return progress.missing.length === 0;
  });
  if (progress.missing.length > 0) throw notRelaunchedError(progress.missing, cluster);
  return [...daemons, ...progress.started.map(({ id }) => id)];
}

/** Finds a new worker of the same topology for each stopped one. Nimbus may have moved it to another slot. */
function matchSuccessors(stopped: readonly ProcessRow[], before: readonly ProcessRow[], now: readonly ProcessRow[]) {
  const isNew = ({ id, pid }: ProcessRow) => !before.some((old) => old.id === id && old.pid === pid);
  const candidates = now.filter((row) => row.state === "running" && isNew(row));
  const started: ProcessRow[] = [];
  const missing: ProcessRow[] = [];
  for (const old of stopped) {
    const successor = candidates.find((row) => row.topology === old.topology && !started.includes(row));
    if (successor === undefined) missing.push(old);
    else started.push(successor);
  }
  return { started, missing };
}

function findSupervisor(rows: readonly ProcessRow[], node: string): ProcessRow | undefined {
  return rows.find((row) => row.role === "supervisor" && row.node === node);
}

const workerRestartError = defineError({
  code: "SL-WORKER-RESTART",
  meaning: {
    en: "A worker could not be restarted. Only its supervisor can start it.",
    zh: "无法重启某个 worker。只有它的 supervisor 才能启动它。",
  },
  hint: suggestCommand("storm-lab status"),
  exitCode: exitCodes.refused,
});

function noSupervisorError(worker: string, { id, state }: ProcessRow, cluster: string) {
  return workerRestartError({
    what: {
      en: `cannot restart ${worker} because ${id} is not running; nothing was stopped`,
      zh: `${id} 没有在运行，无法重启 ${worker}；没有停止任何进程`,
    },
    why: { en: "a worker can only be started by its supervisor", zh: "只有 supervisor 才能启动 worker" },
    hint: suggest(
      { en: "run `{0}`, then try again", zh: "请运行 `{0}`，然后重试" },
      `storm-lab ${state === "paused" ? "resume" : "start"} ${id} --cluster ${cluster}`,
    ),
  });
}

function notRelaunchedError(workers: readonly ProcessRow[], cluster: string) {
  const ids = workers.map(({ id }) => id).join(", ");
  return workerRestartError({
    what: { en: `stopped but not restarted: ${ids}`, zh: `已停止但未重新启动：${ids}` },
    why: {
      en: "no new worker appeared in time; it may be failing to start, or its topology may have been killed",
      zh: "新的 worker 未按时启动；可能是启动失败，或其 topology 已被终止",
    },
    hint: suggestCommand(`storm-lab status --cluster ${cluster}`),
  });
}
