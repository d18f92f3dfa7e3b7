/** Finds the workers of Apache Storm on this machine by their command lines. */
import type { Runtime } from "../../src/runtime/index.ts";

export interface ApacheWorker {
  readonly workerId: string;
  readonly pid: number;
  readonly identity: string;
  readonly port: number;
  readonly topologyId: string;
}

/** This property names the folder of the supervisor that has started the worker. */
export const workerFolderProperty = "storm.local.dir";

/** This process starts a worker and logs its output. The worker's own command follows in its command line. */
const logWriter = "org.apache.storm.LogWriter";

/** `localDir`: `storm.local.dir` of the supervisor. Before a worker runs, the process that starts it is returned. */
export async function findApacheWorkers(runtime: Runtime, localDir: string): Promise<ApacheWorker[]> {
  const { fs, processes } = runtime;
  const found = new Map<string, ApacheWorker>();
  for (const name of await fs.list("/proc").catch((): string[] => [])) {
    const pid = Number(name);
    const bytes = Number.isInteger(pid) ? await fs.readFile(`/proc/${name}/cmdline`).catch(() => null) : null;
    const argv = bytes === null ? [] : Buffer.from(bytes).toString().split("\0");
    if (!argv.includes(`-D${workerFolderProperty}=${localDir}`)) continue;
    const getProperty = (key: string) => argv.find((arg) => arg.startsWith(`-D${key}=`))?.slice(key.length + 3) ?? "";
    const [workerId, identity] = [getProperty("worker.id"), processes.getIdentity(pid)];
    if (workerId === "" || identity === null || (found.has(workerId) && argv.includes(logWriter))) continue;
    found.set(workerId, {
      workerId,
      pid,
      identity,
      port: Number(getProperty("worker.port")),
      topologyId: getProperty("storm.id"),
    });
  }
  return [...found.values()];
}
