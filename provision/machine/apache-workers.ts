/** Finds the workers of Apache Storm on this machine by their command lines. */
import { listBsdProcesses, listFolderIfExists, platform, type Runtime } from "../../src/runtime/index.ts";

export interface ApacheWorker {
  readonly workerId: string;
  readonly pid: number;
  readonly identity: string;
  readonly port: number;
  readonly topologyId: string;
}

/** This property names the folder of the supervisor that has started the worker. */
export const workerFolderProperty = "storm.local.dir";

/** The class that launches a worker and logs its output. Its arguments are the worker's command. */
const logWriter = "org.apache.storm.LogWriter";

/**
 * Finds the workers whose `storm.local.dir` is `localDir`. For a worker that is still starting, returns its launcher.
 */
export async function findApacheWorkers(runtime: Runtime, localDir: string): Promise<ApacheWorker[]> {
  const { processes } = runtime;
  const found = new Map<string, ApacheWorker>();
  for (const [pid, argv] of platform === "darwin" ? splitBsdCommands() : await readProc(runtime)) {
    if (!argv.includes(`-D${workerFolderProperty}=${localDir}`)) continue;
    const getProperty = (key: string) => argv.find((arg) => arg.startsWith(`-D${key}=`))?.slice(key.length + 3) ?? "";
    const workerId = getProperty("worker.id");
    const identity = processes.getIdentity(pid);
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

async function readProc({ fs }: Runtime): Promise<Map<number, string[]>> {
  const commands = new Map<number, string[]>();
  for (const name of await listFolderIfExists(fs, "/proc")) {
    // Best effort: the process may have ended, or belong to another user.
    const bytes = /^\d+$/.test(name) ? await fs.readFile(`/proc/${name}/cmdline`).catch(() => null) : null;
    if (bytes !== null) commands.set(Number(name), Buffer.from(bytes).toString().split("\0"));
  }
  return commands;
}

/** Splits `ps` output into arguments. Paths may contain spaces, so it splits only before an option or a Storm class. */
function splitBsdCommands(): Map<number, string[]> {
  return new Map(
    listBsdProcesses().map(({ pid, command }) => [pid, command.split(/ (?=-|org\.apache\.)|(?<=LogWriter) /)]),
  );
}
