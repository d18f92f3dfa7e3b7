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

/** This process starts a worker and logs its output. The worker's own command follows in its command line. */
const logWriter = "org.apache.storm.LogWriter";

/** `localDir`: `storm.local.dir` of the supervisor. Before a worker runs, the process that starts it is returned. */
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

/**
 * `ps` joins the arguments with spaces, and a path may have spaces.
 * So this cuts only before an option or a class of Storm.
 */
function splitBsdCommands(): Map<number, string[]> {
  return new Map(
    listBsdProcesses().map(({ pid, command }) => [pid, command.split(/ (?=-|org\.apache\.)|(?<=LogWriter) /)]),
  );
}
