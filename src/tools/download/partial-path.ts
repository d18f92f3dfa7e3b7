/** Names the file or folder in which a process prepares something, until a rename makes it appear as a whole. */
import { basename, dirname } from "../../platform/base/paths.ts";
import { ignoreMissing, listFolderIfExists, type Runtime } from "../../runtime/index.ts";

/** The name begins with a dot, so that searches for installed programs skip it. */
export function getPartialPath({ processes }: Runtime, path: string): string {
  return `${dirname(path)}/.${basename(path)}.part-${processes.pid}`;
}

/** Returns the partial forms of `path` whose processes have ended. */
export async function listAbandonedPaths({ fs, processes }: Runtime, path: string): Promise<string[]> {
  const prefix = `.${basename(path)}.part-`;
  return (await listFolderIfExists(fs, dirname(path)))
    .filter((name) => name.startsWith(prefix) && !processes.isAlive(Number.parseInt(name.slice(prefix.length), 10)))
    .map((name) => `${dirname(path)}/${name}`);
}

/** Like `getPartialPath`, but it takes over what an ended process has left, so that its work can be resumed. */
export async function resumePartialPath(runtime: Runtime, path: string): Promise<string> {
  const { fs } = runtime;
  const partial = getPartialPath(runtime, path);
  await fs.makeDirectory(dirname(path));
  for (const abandoned of await listAbandonedPaths(runtime, path)) {
    if ((await fs.stat(partial)) !== null) await fs.remove(abandoned);
    // Another command may take it first.
    else await fs.rename(abandoned, partial).catch((error: unknown) => ignoreMissing(error, undefined));
  }
  return partial;
}

/** `create` makes a file or folder at the path that it gets. That becomes `path`, or is removed after a failure. */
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
