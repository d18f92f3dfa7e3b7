/** Lists, copies and creates whole folders through the Runtime. */
import { dirname, join } from "../platform/base/paths.ts";
import type { FileSystem, Runtime } from "./runtime.ts";

/**
 * Returns the files below `folder`, relative to it, depth first and in the order of their names. Symbolic links
 * are followed. A missing folder has no files. Files and folders whose name is `excluded` are left out at every depth.
 */
export async function listFiles(fs: FileSystem, folder: string, excluded: string | null = null): Promise<string[]> {
  if ((await fs.stat(folder))?.kind !== "directory") return [];
  const names = (await fs.list(folder)).filter((name) => name !== excluded);
  const found = await Promise.all(
    names.map(async (name) => {
      const path = join(folder, name);
      if ((await fs.stat(path))?.kind === "file") return [name];
      return (await listFiles(fs, path, excluded)).map((below) => `${name}/${below}`);
    }),
  );
  return found.flat();
}

/** Copies the files below `from` to `to`, and creates the folders that they need. Permissions are not copied. */
export async function copyFolder(fs: FileSystem, from: string, to: string): Promise<void> {
  for (const path of await listFiles(fs, from)) {
    await fs.makeDirectory(dirname(join(to, path)));
    await fs.writeFile(join(to, path), await fs.readFile(join(from, path)));
  }
}

/** Disposing removes the folder with its content. */
export interface TemporaryFolder extends AsyncDisposable {
  readonly path: string;
}

/**
 * Creates an empty folder in the temporary directory, for its owner alone (0700).
 * The name is `prefix` and 16 random digits.
 */
export async function createTemporaryFolder(
  { fs, random }: Pick<Runtime, "fs" | "random">,
  prefix: string,
): Promise<TemporaryFolder> {
  const path = join(fs.temporaryDirectory, `${prefix}${Buffer.from(random.bytes(8)).toString("hex")}`);
  await fs.makeDirectory(path, 0o700);
  return { path, [Symbol.asyncDispose]: () => fs.remove(path) };
}
