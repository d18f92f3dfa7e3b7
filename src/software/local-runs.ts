/**
 * Records the user's running local topologies as files in storm-lab's home, so that a lab's check does not start
 * another at the same time.
 */
import { FsError, listFolderIfExists, type Runtime, readTextIfExists, replaceFile } from "../runtime/index.ts";

/**
 * A lab's check sets this variable for its own `storm-lab local`. Such a run is not recorded, and exits with the
 * timeout exit code if it stops with work remaining.
 */
export const labRunVariable = "STORM_LAB_RUN_BY_LAB";

/** Records a run of the program at `path` until the result is disposed. Does nothing if `home` is read-only. */
export async function recordLocalRun(runtime: Runtime, home: string, path: string): Promise<AsyncDisposable | null> {
  const { fs, processes } = runtime;
  const file = `${home}/local-run-${processes.pid}`;
  try {
    await listLocalRuns(runtime, home);
    await replaceFile(fs, file, Buffer.from(`${processes.getIdentity(processes.pid)}\n${await fs.realPath(path)}`));
    return { [Symbol.asyncDispose]: () => fs.remove(file) };
  } catch (error) {
    if (error instanceof FsError) return null;
    throw error;
  }
}

/** Returns the real paths of the programs that run. Removes the records of runs that were killed. */
export async function listLocalRuns({ fs, processes }: Runtime, home: string): Promise<string[]> {
  const paths: string[] = [];
  for (const name of await listFolderIfExists(fs, home)) {
    const pid = /^local-run-(\d+)$/.exec(name)?.[1];
    if (pid === undefined) continue;
    const [identity, path = ""] = ((await readTextIfExists(fs, `${home}/${name}`)) ?? "").split("\n");
    if (processes.getIdentity(Number(pid)) === identity) paths.push(path);
    else await fs.remove(`${home}/${name}`);
  }
  return paths;
}
