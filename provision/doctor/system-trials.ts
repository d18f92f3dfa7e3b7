/** Tests platform-dependent behavior, for a report from a system on which storm-lab has never been tested. */
import { getErrorMessage } from "../../src/platform/base/index.ts";
import {
  createTemporaryFolder,
  getPackageFolder,
  pause,
  type Runtime,
  tryListen,
  withTimeout,
} from "../../src/runtime/index.ts";
import { findLocalJava, runTool } from "../../src/software/index.ts";
import { findListenError, launchDaemon } from "../index.ts";

/** The outcome of each trial: `works`, or what went wrong. */
export type SystemTrials = Record<string, string>;

const trialMs = 60_000;
/** A file is held open this long, as a virus scanner does. */
const heldMs = 300;
const pollMs = 20;

/** Runs the trials, which include a ZooKeeper server and a local topology, in a temporary folder and cleans up. */
export async function runSystemTrials(runtime: Runtime): Promise<SystemTrials> {
  await using work = await createTemporaryFolder(runtime, "storm-lab-");
  const outcomes: SystemTrials = {};
  const attempt: Attempt = async (name, trial) => {
    const problem = await withTimeout(runtime.timers, trialMs, trial().catch(getErrorMessage), () => "timed out");
    outcomes[name] = problem ?? "works";
  };
  await attempt("replace an open file", () => replaceOpenFile(runtime, work.path));
  await attempt("listen on 127.0.0.2", async () => (await findListenError(runtime, "127.0.0.2", 0))?.code ?? null);
  await attempt("find Java", async () => ((await findLocalJava(runtime)) === "missing" ? "none was found" : null));
  await attempt("send tuples over ZeroMQ", async () => {
    const topology = `${getPackageFolder()}/src/templates/typescript/topology.ts`;
    const run = await runTool(runtime, "storm-lab", ["local", topology, "--workers", "2"]);
    return run?.code === 0 ? null : (run?.output ?? "storm-lab did not start");
  });
  await tryDaemon(runtime, work.path, attempt);
  return outcomes;
}

/** A trial returns what went wrong, or null. */
type Attempt = (name: string, trial: () => Promise<string | null>) => Promise<void>;

async function replaceOpenFile({ fs, timers }: Runtime, folder: string): Promise<null> {
  for (const name of ["old", "new"]) await fs.writeFile(`${folder}/${name}`, Buffer.from(name));
  const handle = await fs.open(`${folder}/old`, "read");
  await Promise.all([fs.rename(`${folder}/new`, `${folder}/old`), pause(timers, heldMs).then(() => handle.close())]);
  return null;
}

async function tryDaemon(runtime: Runtime, folder: string, attempt: Attempt): Promise<void> {
  const { fs, processes, timers } = runtime;
  const port = await tryListen(runtime, { host: "127.0.0.1", port: 0 });
  const lines = [
    `dataDir=${folder}/data`,
    `clientPort=${port}`,
    "clientPortAddress=127.0.0.1",
    "admin.enableServer=false",
  ];
  await fs.writeFile(`${folder}/zoo.cfg`, Buffer.from(["tickTime=2000", ...lines, ""].join("\n")));
  const files = { folder, outputFile: `${folder}/output`, pidFile: `${folder}/pid` };
  const args = ["zookeeper", "--config", `${folder}/zoo.cfg`];
  const { pid, child } = await launchDaemon(runtime, { id: "zookeeper", role: "zookeeper", args, ...files }, false);
  await attempt("measure a process", async () => {
    const facts = [processes.getIdentity(pid), processes.getCpuMs(pid), processes.getResidentBytes(pid)];
    return facts.includes(null) ? `identity, processor time and memory: ${JSON.stringify(facts)}` : null;
  });
  await attempt("pause and resume a process", async () => {
    for (const signal of ["SIGSTOP", "SIGCONT"] as const) {
      child.signal(signal);
      while (processes.isAlive(pid) && processes.isPaused(pid) !== (signal === "SIGSTOP")) await pause(timers, pollMs);
    }
    return processes.isAlive(pid) ? null : "it exited";
  });
  await attempt("stop a process gracefully", async () => {
    child.signal("SIGTERM");
    await child.exited;
    return (await fs.stat(files.pidFile)) === null ? null : "it left its pid file behind";
  });
  child.signal("SIGKILL");
  await child.exited;
}
