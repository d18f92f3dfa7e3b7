/**
 * Registers a worker on its node's disk. The supervisor creates the worker's folder before launching it, and deletes
 * the folder to abandon it. A worker without a folder exits, even if its supervisor died just after the launch.
 */
import { defineError, exitCodes } from "../../../platform/base/index.ts";
import { FsError, type Runtime } from "../../../runtime/index.ts";
import type { NodePaths } from "../../cluster-state/index.ts";
import type { StormConf } from "../../conf/index.ts";

export interface WorkerSlot {
  readonly topologyId: string;
  /** The supervisor's id. */
  readonly node: string;
  readonly port: number;
  readonly workerId: string;
}

/** Returns `storm.local.hostname`, or null if the machine's host name is used. */
export function getLocalHostname(conf: StormConf): string | null {
  const name = conf.get("storm.local.hostname");
  return typeof name === "string" ? name : null;
}

/**
 * Writes the process id into the worker's folder, and into `worker.pid` among the logs. Resolves to a function that
 * checks that the folder still exists. Rejects with SL-WORKER-UNWANTED.
 */
export async function register(
  { fs, processes }: Runtime,
  paths: NodePaths,
  slot: WorkerSlot,
): Promise<() => Promise<boolean>> {
  const { pid } = processes;
  const pidFile = `${paths.workerPids(slot.workerId)}/${pid}`;
  try {
    await fs.writeFile(pidFile, Buffer.from(processes.getIdentity(pid) ?? "ended"));
  } catch (error) {
    if (error instanceof FsError && error.code === "ENOENT") throw unwantedWorkerError(slot);
    throw error;
  }
  const artifacts = paths.artifacts(slot.topologyId, slot.port);
  await fs.makeDirectory(artifacts);
  await fs.writeFile(`${artifacts}/worker.pid`, Buffer.from(`${pid}`));
  await fs.writeFile(`${artifacts}/worker.yaml`, Buffer.from(formatWorkerYaml(slot)));
  return async () => (await fs.stat(pidFile)) !== null;
}

/** Formats worker.yaml, which identifies the worker that a log folder belongs to. */
function formatWorkerYaml({ topologyId, node, port, workerId }: WorkerSlot): string {
  const values = { "topology.id": topologyId, "supervisor.id": node, "worker.port": port, "worker-id": workerId };
  return Object.entries(values)
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
    .join("");
}

export const unwantedWorkerError = defineError({
  code: "SL-WORKER-UNWANTED",
  meaning: {
    en: "A worker's folder under storm.local.dir no longer exists, which means that the supervisor no longer needs this worker.",
    zh: "worker 在 storm.local.dir 下的文件夹已被删除：supervisor 不再需要这个 worker。",
  },
  hint: {
    en: "no action is needed: the supervisor starts all assigned workers",
    zh: "无需处理：supervisor 会启动所有已分配的 worker",
  },
  exitCode: exitCodes.conflict,
  describe: ({ workerId, topologyId, port }: WorkerSlot) => ({
    what: {
      en: `worker ${workerId} of ${topologyId} on port ${port} has no folder under storm.local.dir`,
      zh: `${topologyId} 在端口 ${port} 上的 worker ${workerId} 在 storm.local.dir 下没有文件夹`,
    },
    why: {
      en: "the supervisor removed the folder, or the worker was started manually",
      zh: "supervisor 已删除该文件夹，或该 worker 是手动启动的",
    },
  }),
});
