/** Keeps two processes from compiling the same sources at once, as when a student submits just after a save. */
import { dirname } from "../../platform/base/paths.ts";
import { type Runtime, readTextIfExists, waitFor } from "../../runtime/index.ts";

const wait = { what: "another build of the same sources", intervalMs: 100, timeoutMs: 60_000 };

/**
 * Waits while a live process has the file `marker`, and then keeps it until disposal. This is not a lock: after a race
 * or a timeout both processes compile, which only costs time.
 */
export async function takeBuildTurn(runtime: Runtime, marker: string): Promise<AsyncDisposable> {
  const { fs, processes } = runtime;
  await waitFor(runtime, wait, async () => {
    const [pid, identity] = ((await readTextIfExists(fs, marker)) ?? "").split("\n");
    return identity === undefined || processes.getIdentity(Number(pid)) !== identity;
  });
  await fs.makeDirectory(dirname(marker));
  await fs.writeFile(marker, Buffer.from(`${processes.pid}\n${processes.getIdentity(processes.pid)}`));
  return { [Symbol.asyncDispose]: () => fs.remove(marker) };
}
