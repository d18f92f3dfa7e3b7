/** The class archive of Java workers. A worker runs until it is killed, so its classes are dumped while it runs. */

import { type ClassArchive, openClassArchive } from "../../../java/toolchain.ts";
import { getErrorMessage } from "../../../platform/base/index.ts";
import { pause, type Runtime, waitFor } from "../../../runtime/index.ts";
import { workerLibrary } from "../../../tools/index.ts";

const wait = { what: "the first worker", intervalMs: 1000, timeoutMs: 120_000 };
/** The worker loads further classes for its first tuples. */
const tuplesMs = 3000;

/** Returns a function that gives the options of Java for the next worker. `storm`: the folder of Apache Storm. */
export function createWorkerArchive(runtime: Runtime, storm: string): (javaHome: string) => Promise<readonly string[]> {
  const options = { prefix: `${storm}/classes`, classPath: [`${storm}/${workerLibrary}/*`], isDetached: false };
  let isListing = false;
  const finish = async (archive: ClassArchive): Promise<void> => {
    if (await waitFor(runtime, wait, archive.hasLoadedRequiredClass)) await pause(runtime.timers, tuplesMs);
    await archive.finish();
  };
  return async (javaHome) => {
    const archive = await openClassArchive(runtime, { ...options, javaHome });
    if (!archive.isListing) return archive.flags;
    // One worker's list is enough.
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
