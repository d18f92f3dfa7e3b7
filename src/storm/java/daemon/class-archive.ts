/**
 * Lets Java workers start from an archive of Storm's classes, which Java has parsed and verified already. The first worker on a machine
 * lists the classes that it loads, and Java makes the archive from that list in the background. It holds no class of a topology. Java
 * checks it against its own version and Storm's jars, and starts without it if they differ.
 */

import { getErrorMessage } from "../../../platform/base/index.ts";
import { pause, type Runtime, readTextIfExists, systemFeatures, waitFor } from "../../../runtime/index.ts";
import { runTool } from "../../../tools/index.ts";
import { identifyJava, runningClass } from "../class-sharing.ts";

const wait = { what: "the first worker", intervalMs: 1000, timeoutMs: 120_000 };
/** The worker loads further classes for its first tuples. */
const tuplesMs = 3000;

/** Runs its arguments when the machine has time, and ends them when the supervisor ends. */
const inBackground = `exec 3<&0; nice "$@" & work=$!; { read -r _ <&3; kill -9 $work; } >/dev/null 2>&1 &
wait $work; code=$?; kill $!; exit $code`;

/** Returns a function that gives the options of Java for the next worker. `storm`: the folder of Apache Storm. */
export function createClassArchive(runtime: Runtime, storm: string): (javaHome: string) => Promise<string[]> {
  const { fs, log, processes } = runtime;
  /** A process tries each archive once. */
  const tried = new Set<string>();
  return async (javaHome) => {
    // Making the archive needs `sh`.
    if (!systemFeatures.hasPosixTools) return [];
    // Options on the command line would override the archive that the user has named.
    if (processes.environment.JAVA_TOOL_OPTIONS?.includes("-XX:SharedArchiveFile=")) return [];
    const ofJava = await identifyJava(fs, javaHome);
    if (ofJava === null) return [];
    const archive = `${storm}/classes-${ofJava}.jsa`;
    if ((await fs.stat(archive)) !== null) return [`-XX:SharedArchiveFile=${archive}`];
    if (tried.has(archive)) return [];
    tried.add(archive);
    const work = `${archive}.${processes.pid}`;
    await fs.makeDirectory(work);
    void make(runtime, javaHome, storm, work)
      .then(() => fs.rename(`${work}/archive`, archive))
      .then(
        () => log.info(`Java workers start from ${archive} from now on`),
        (error: unknown) => log.info(`Java workers start without an archive of classes: ${getErrorMessage(error)}`),
      )
      .then(() => fs.remove(work))
      .catch(() => {});
    return [`-XX:DumpLoadedClassList=${work}/loaded`];
  };
}

async function make(runtime: Runtime, javaHome: string, storm: string, work: string): Promise<void> {
  const { fs, timers } = runtime;
  const readLoadedClasses = async () => (await readTextIfExists(fs, `${work}/loaded`)) ?? "";
  const hasStarted = await waitFor(runtime, wait, async () => (await readLoadedClasses()).includes(runningClass));
  if (!hasStarted) throw new Error("the first worker has not started");
  await pause(timers, tuplesMs);
  // The worker is still writing its last line.
  await fs.writeFile(`${work}/list`, Buffer.from((await readLoadedClasses()).replace(/[^\n]*$/, "")));
  const options = [`-XX:SharedClassListFile=${work}/list`, `-XX:SharedArchiveFile=${work}/archive`];
  const dump = [`${javaHome}/bin/java`, "-Xshare:dump", ...options, "-cp", `${storm}/lib-worker/*`];
  const run = await runTool(runtime, "sh", ["-c", inBackground, "sh", ...dump]);
  if (run?.code !== 0) throw new Error(run?.output ?? "sh is missing");
  // Java trusts the archive's content, so a power failure must not leave half of it.
  const file = await fs.open(`${work}/archive`, "read");
  await file.sync().finally(() => file.close());
}
