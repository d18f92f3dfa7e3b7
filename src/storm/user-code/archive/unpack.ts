/** Unpacks `resources/` of an archive on a node. Everything is checked before anything is written. */

import { settleAll } from "../../../platform/base/index.ts";
import { dirname, join } from "../../../platform/base/paths.ts";
import type { FileSystem } from "../../../runtime/index.ts";
import { invalidArchiveError } from "../errors/code-errors.ts";
import { codeBytesMax, codeFilesMax } from "./code-limits.ts";
import { computeChecksum, manifestFile, readManifest, resourcesFolder } from "./manifest.ts";

const prefix = `${resourcesFolder}/`;
/** The limits leave extra room for the manifest, which lists every file. */
const bounds = { bytesMax: codeBytesMax + 8 * 1024 * 1024, filesMax: codeFilesMax + 10 };
/** Files are written concurrently, because a package may have a thousand and each write waits for the disk. */
const parallelWrites = 16;

/**
 * Writes `<directory>/resources/…` into a folder that should be new.
 * Archives of other programs are unpacked, too; storm-lab's own must be unchanged.
 * Everything is on stable storage when it resolves. Throws SL-CODE-ARCHIVE and SL-DATA-FORMAT.
 */
export async function unpackCode(fs: FileSystem, archive: Uint8Array, directory: string): Promise<void> {
  const { unzip } = await import("./zip.ts");
  const files = unzip(archive, (path) => checkPath(path).startsWith(prefix), bounds);
  const manifestBytes = files.get(prefix + manifestFile);
  const manifest = manifestBytes === undefined ? null : readManifest(new TextDecoder().decode(manifestBytes));
  if (manifest !== null) checkFiles(files, manifest.files);
  await fs.makeDirectory(join(directory, resourcesFolder));
  await writeFiles(fs, files, directory, new Set(manifest?.executables?.map((path) => prefix + path)));
}

/** Unpacks all files of a zip archive, within the same bounds. Throws SL-CODE-ARCHIVE. */
export async function unpackZip(fs: FileSystem, file: string, directory: string): Promise<void> {
  const { unzip } = await import("./zip.ts");
  const files = unzip(await fs.readFile(file), () => true, bounds);
  if (files.size === 0) throw invalidArchiveError({ en: "it contains no files", zh: "其中没有任何文件" });
  for (const path of files.keys()) checkPath(path);
  await writeFiles(fs, files, directory);
}

async function writeFiles(
  fs: FileSystem,
  files: ReadonlyMap<string, Uint8Array>,
  directory: string,
  executables: ReadonlySet<string> = new Set(),
): Promise<void> {
  const folders = new Set([...files.keys()].map(dirname));
  for (const folder of folders) await fs.makeDirectory(join(directory, folder));
  const waiting = [...files];
  const writeWaiting = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const [path, bytes] = next;
      // The mode can be set only when the file is created.
      if (executables.has(path)) await fs.writeFile(join(directory, path), new Uint8Array(), 0o755);
      await writeSynced(fs, join(directory, path), bytes);
    }
  };
  // Wait for all writes even after a failure, because the caller then deletes the folder.
  await settleAll(Array.from({ length: parallelWrites }, writeWaiting));
  for (const folder of new Set([...folders].flatMap(withParents))) await fs.syncDirectory(join(directory, folder));
}

async function writeSynced(fs: FileSystem, path: string, bytes: Uint8Array): Promise<void> {
  const file = await fs.open(path, "create");
  try {
    await file.write(bytes, 0);
    await file.sync();
  } finally {
    await file.close();
  }
}

/** Returns a folder and its ancestors: `a/b` and `a` for `a/b`. */
function withParents(folder: string): string[] {
  const parts = folder.split("/");
  return parts.map((_, index) => parts.slice(0, parts.length - index).join("/"));
}

/** Rejects the whole archive if a path escapes the target folder. */
function checkPath(path: string): string {
  const parts = path.split("/");
  const leadsOut = parts.some((part) => part === "" || part === "." || part === "..");
  if (leadsOut || /[\\\0]|^[A-Za-z]:/.test(path))
    throw invalidArchiveError({
      en: `it contains a file named ${JSON.stringify(path)}`,
      zh: `其中含有名为 ${JSON.stringify(path)} 的文件`,
    });
  return path;
}

function checkFiles(files: ReadonlyMap<string, Uint8Array>, expected: Readonly<Record<string, string>>): void {
  for (const [path, sum] of Object.entries(expected)) {
    const bytes = files.get(prefix + path);
    if (bytes === undefined) throw invalidArchiveError({ en: `${path} is missing`, zh: `缺少 ${path}` });
    if (computeChecksum(bytes) !== sum)
      throw invalidArchiveError({
        en: `${path} differs from the file that was packed`,
        zh: `${path} 与打包时的内容不同`,
      });
  }
  for (const path of files.keys()) {
    const name = path.slice(prefix.length);
    if (name !== manifestFile && !Object.hasOwn(expected, name))
      throw invalidArchiveError({ en: `${name} was not packed`, zh: `${name} 未被打包` });
  }
}
