/** Finds and ends orphans: processes of a cluster that keep running after its files were deleted. */
import { defineError, exitCodes, suggest } from "../../src/platform/base/index.ts";
import { type Runtime, systemFeatures } from "../../src/runtime/index.ts";
import { signalIgnoredError } from "../machine/end-process.ts";
import { endMarkedScript, findMarkedScript, type MarkedProcess, parseMarkedProcesses } from "./marked-processes.ts";
import { runScript, type ScriptTarget } from "./run-script.ts";
import type { ProcessRow } from "./site.ts";

/** A supervisor may launch a worker while it is being stopped, so one round is not always enough. */
const roundsMax = 3;

/**
 * Returns the processes of the clusters in or below `folder`. Returns null if the search fails, as it does on Windows,
 * which does not reveal the environment of another process.
 */
export async function findMarkedProcesses(
  runtime: Runtime,
  target: ScriptTarget,
  folder: string,
): Promise<MarkedProcess[] | null> {
  if (target === "local" && !systemFeatures.hasPosixTools) return null;
  const output = await runScript(runtime, target, findMarkedScript, [folder]);
  return output === null ? null : parseMarkedProcesses(output, folder);
}

/** Returns this machine's orphans of the clusters in or below `folder`. */
export async function findOrphans(runtime: Runtime, folder: string): Promise<MarkedProcess[]> {
  return ((await findMarkedProcesses(runtime, "local", folder)) ?? []).filter(({ isOrphan }) => isOrphan);
}

/**
 * Ends the selected processes of the cluster in `folder`, and confirms that none is left. Returns false if the search
 * fails. Rejects with SL-PROCESS-SIGNAL.
 */
export async function endMarkedProcesses(
  runtime: Runtime,
  target: ScriptTarget,
  folder: string,
  isSelected: (process: MarkedProcess) => boolean = () => true,
): Promise<boolean> {
  for (let round = 0; ; round++) {
    const found = await findMarkedProcesses(runtime, target, folder);
    if (found === null) return false;
    const left = found.filter((each) => each.folder === folder && isSelected(each));
    if (left[0] === undefined) return true;
    if (round === roundsMax) throw signalIgnoredError(left[0], "SIGKILL");
    const args = left.map(({ pid, identity }) => `${pid} ${identity}`);
    await runScript(runtime, target, endMarkedScript, args);
  }
}

/** Marks the daemons among `rows` that run as orphans, and adds the orphaned workers after their supervisors. */
export function withOrphans(rows: readonly ProcessRow[], orphans: readonly MarkedProcess[]): ProcessRow[] {
  const others = rows.filter(({ pid }) => !orphans.some((orphan) => orphan.pid === pid));
  return others.flatMap((row): ProcessRow[] => {
    const own = orphans.filter(({ daemon }) => daemon === row.id);
    const { id, role, node, ports, topology } = row;
    const running = { node, state: "running", isOrphan: true } as const;
    const daemon = own.find(({ kind }) => kind === "daemon");
    const workers = own.flatMap(({ id: workerId, pid, slot }): ProcessRow[] => {
      if (slot === undefined) return [];
      const java = slot.isJava ? { isJava: true as const } : {};
      return [
        { ...running, id: workerId, role: "worker", pid, ports: [slot.port], topology: slot.topologyId, ...java },
      ];
    });
    return [daemon === undefined ? row : { ...running, id, role, pid: daemon.pid, ports, topology }, ...workers];
  });
}

/** Throws SL-CLUSTER-DELETED if one of the rows is an orphan, which only `up` and `down` can handle. */
export function refuseOrphans(cluster: string, rows: readonly ProcessRow[]): void {
  const ids = rows.filter(({ isOrphan }) => isOrphan).map(({ id }) => id);
  if (ids.length > 0) throw clusterDeletedError(cluster, ids, `storm-lab up --cluster ${cluster}`);
}

/** The number of processes that an error names. */
const namesMax = 4;

export const clusterDeletedError = defineError({
  code: "SL-CLUSTER-DELETED",
  meaning: {
    en: "A cluster's files were deleted or moved while its processes were running.",
    zh: "集群的文件在进程运行期间被删除或移动。",
  },
  hint: {
    en: "Run `storm-lab up` to stop those processes and recreate the cluster, or `storm-lab down` to remove it.",
    zh: "运行 `storm-lab up` 可停止这些进程并重建集群；运行 `storm-lab down` 可删除集群。",
  },
  exitCode: exitCodes.noCluster,
  describe: (cluster: string, ids: readonly string[], up: string) => {
    const names = [...ids.slice(0, namesMax), ...(ids.length > namesMax ? ["…"] : [])].join(", ");
    return {
      what: {
        en: `cluster "${cluster}" has lost files, but these processes are still running: ${names}`,
        zh: `集群“${cluster}”的文件丢失了，但这些进程仍在运行：${names}`,
      },
      why: {
        en: "their folder was deleted or moved after they started",
        zh: "进程启动后，其文件夹被删除或移动",
      },
      hint: suggest(
        {
          en: "run `{0}` to stop them and recreate the cluster, or `{1}` to remove it",
          zh: "运行 `{0}` 停止这些进程并重建集群，或运行 `{1}` 删除集群",
        },
        up,
        `storm-lab down --cluster ${cluster}`,
      ),
    };
  },
});
