/** Per-process temporary paths for files and folders that are later renamed into place atomically. */
import { basename, dirname } from "../../platform/base/paths.ts";
import { ignoreMissing, listFolderIfExists, type Runtime } from "../../runtime/index.ts";

/** Returns this process's temporary path for `path`. It is hidden, so that searches for programs skip it. */
export function getPartialPath({ processes }: Runtime, path: string): string {
  return `${dirname(path)}/.${basename(path)}.part-${processes.pid}`;
}

/** Returns the temporary paths for `path` that were left by exited processes. */
export async function listAbandonedPaths({ fs, processes }: Runtime, path: string): Promise<string[]> {
  const prefix = `.${basename(path)}.part-`;
  return (await listFolderIfExists(fs, dirname(path)))
    .filter((name) => name.startsWith(prefix) && !processes.isAlive(Number.parseInt(name.slice(prefix.length), 10)))
    .map((name) => `${dirname(path)}/${name}`);
}

/** Like `getPartialPath`, but adopts a temporary path left by an exited process, so that its work can be resumed. */
export async function resumePartialPath(runtime: Runtime, path: string): Promise<string> {
  const { fs } = runtime;
  const partial = getPartialPath(runtime, path);
  await fs.makeDirectory(dirname(path));
  for (const abandoned of await listAbandonedPaths(runtime, path)) {
    if ((await fs.stat(partial)) !== null) await fs.remove(abandoned);
    // Another command may adopt the same path first.
    else await fs.rename(abandoned, partial).catch((error: unknown) => ignoreMissing(error, undefined));
  }
  return partial;
}

/** Calls `create` with a temporary path, and renames the result to `path`, or removes it on failure. */
export async function createAtomically(
  runtime: Runtime,
  path: string,
  create: (partial: string) => Promise<void>,
): Promise<void> {
  const { fs } = runtime;
  const partial = getPartialPath(runtime, path);
  await fs.makeDirectory(dirname(path));
  for (const abandoned of [partial, ...(await listAbandonedPaths(runtime, path))]) await fs.remove(abandoned);
  const existed = (await fs.stat(path)) !== null;
  try {
    await create(partial);
    await fs.rename(partial, path).catch(async (error: unknown) => {
      // Another command may have created the same thing in the meantime.
      if (existed || (await fs.stat(path)) === null) throw error;
    });
  } finally {
    await fs.remove(partial);
  }
}
