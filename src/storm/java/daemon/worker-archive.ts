/**
 * Builds the class data sharing archive for Java workers. Classes are dumped while a worker runs, because workers never
 * exit normally.
 */

import { getErrorMessage } from "../../../platform/base/index.ts";
import { pause, type Runtime, waitFor } from "../../../runtime/index.ts";
import { type ClassArchive, openClassArchive, workerLibrary } from "../../../software/index.ts";

const wait = { what: "the first worker", intervalMs: 1000, timeoutMs: 120_000 };
/** Gives the worker time to load the classes that it needs for its first tuples. */
const tuplesMs = 3000;

/**
 * Returns a function that provides the JVM options for the next worker. `storm` is Apache Storm's folder, and
 * `priorityJars` lists the jars that precede Storm's on the worker's class path.
 */
export function createWorkerArchive(
  runtime: Runtime,
  storm: string,
): (javaHome: string, priorityJars: readonly string[]) => Promise<readonly string[]> {
  let isListing = false;
  const finish = async (archive: ClassArchive): Promise<void> => {
    if (await waitFor(runtime, wait, archive.hasLoadedRequiredClass)) await pause(runtime.timers, tuplesMs);
    await archive.finish();
  };
  return async (javaHome, priorityJars) => {
    const classPath = [...priorityJars, `${storm}/${workerLibrary}/*`];
    const archive = await openClassArchive(runtime, {
      javaHome,
      prefix: `${storm}/classes`,
      classPath,
      isDetached: false,
    });
    if (!archive.isListing) return archive.flags;
    // Only one worker needs to record its class list.
    if (isListing) return archive.finish().then(() => []);
    isListing = true;
    void finish(archive)
      .catch((error: unknown) => runtime.log.info(`Java workers get no class archive: ${getErrorMessage(error)}`))
      .finally(() => {
        isListing = false;
      });
    return archive.flags;
  };
}
