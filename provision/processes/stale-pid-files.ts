/** Removes pid files without a process, which a kill -9 or a power failure leaves behind. */
import { listFolderIfExists, type Runtime, readTextIfExists } from "../../src/runtime/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { readPidFile, removeFiles } from "../machine/managed-process.ts";

export async function findStalePidFiles(
  runtime: Runtime,
  { folder, ensemble }: ClusterLayout,
): Promise<{ readonly path: string; readonly pid: number }[]> {
  const names = (await listFolderIfExists(runtime.fs, `${folder}/run`)).filter((name) => name.endsWith(".pid"));
  const paths = [...names.map((name) => `${folder}/run/${name}`), ...ensemble.servers.map(({ pidFile }) => pidFile)];
  const found = await Promise.all(
    paths.map(async (path) => {
      const text = await readTextIfExists(runtime.fs, path);
      if (text === null || (await readPidFile(runtime, "", path)) !== null) return [];
      return [{ path, pid: Number.parseInt(text, 10) || 0 }];
    }),
  );
  return found.flat();
}

/** Removes a stale pid file, unless another process has overwritten it in the meantime. */
export async function removeStalePidFile(runtime: Runtime, path: string): Promise<void> {
  if ((await readPidFile(runtime, "", path)) === null) await removeFiles(runtime, path);
}
