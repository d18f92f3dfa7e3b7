/** Unpacks a bundle that export has written. Nothing is installed before all of it is verified. */

import { dirname } from "../../src/platform/base/paths.ts";
import { type FileSystem, FsError, listFiles, type Runtime } from "../../src/runtime/index.ts";
import { getPartialPath, listAbandonedPaths, writeChunks } from "../../src/tools/index.ts";
import type { ProvisionContext } from "../index.ts";
import { installMavenFiles, mavenInBundle } from "./bundled-maven.ts";
import { installBundledJdk, packagesInBundle } from "./bundled-packages.ts";
import { installSoftware, softwareInBundle } from "./bundled-software.ts";
import { bundleWriteError, pathOccupiedError } from "./errors.ts";
import type { Installation } from "./installation.ts";
import { type BundledFile, checksumsFile, parseSha256Sums, readBundle } from "./read-bundle.ts";

export interface ImportOptions {
  /** The absolute path of the archive. */
  readonly file: string;
  /** The absolute path of a new or empty folder to unpack storm-lab itself into. Null skips storm-lab itself. */
  readonly folder: string | null;
  readonly signal?: AbortSignal;
}

export interface ImportResult {
  readonly folder: string | null;
  /** The number of files in the folder. */
  readonly files: number;
  /** The folders of the Apache programs that were in the bundle. */
  readonly software: readonly string[];
  /** The number of packages for nodes, such as those of the JDK and Redis. */
  readonly packages: number;
  /** Maven's local repository. Null means that the bundle has no files for Maven. */
  readonly maven: string | null;
  /** The folder of the JDK that was installed. Null means that the bundle has none, or this machine needs none. */
  readonly jdk: string | null;
}

/**
 * Verifies and unpacks a bundle. Throws SL-BUNDLE-EXISTS or SL-BUNDLE-DAMAGED without leaving any files behind. May
 * also throw SL-BUNDLE-WRITE, a JDK installation error, or the abort reason of `signal`.
 */
export async function importBundle(
  context: ProvisionContext,
  installation: Installation,
  { file, folder, signal }: ImportOptions,
): Promise<ImportResult> {
  const { runtime, home } = context;
  const { fs } = installation;
  if (folder !== null && !(await isFree(fs, folder))) throw pathOccupiedError(folder);
  await using cleanup = new AsyncDisposableStack();
  /** Stages each part on the same disk as its destination, so that it can be installed with a rename. */
  const stage = async (path: string): Promise<string> => {
    for (const abandoned of await listAbandonedPaths(runtime, path)) await fs.remove(abandoned);
    return cleanup.adopt(getPartialPath(runtime, path), (partial) => fs.remove(partial));
  };
  try {
    const staged = await stage(`${home}/bundle`);
    const program = folder === null ? null : { folder, partial: await stage(folder) };
    for await (const each of readBundle(runtime, file)) {
      signal?.throwIfAborted();
      if (!isProgramFile(each.path)) await writeFile(runtime, staged, each);
      else if (program !== null) await writeFile({ ...runtime, fs }, program.partial, keepProgramChecksums(each));
    }
    const software = await installSoftware(context, staged);
    const maven = await installMavenFiles(context, installation, staged);
    const packages = await movePackages(context, staged);
    // A rename replaces an empty folder, and fails if somebody has put a file there meanwhile.
    if (program !== null) await fs.rename(program.partial, program.folder);
    const files = folder === null ? 0 : (await listFiles(fs, folder)).length;
    // The JDK is installed last, because the other parts are usable even if this step fails.
    const jdk = packages === 0 ? null : await installBundledJdk(context, installation.system, signal);
    return { folder, files, software, packages, maven, jdk };
  } catch (error) {
    throw error instanceof FsError ? bundleWriteError(error) : error;
  }
}

function isProgramFile(path: string): boolean {
  return ![softwareInBundle, mavenInBundle, ...packagesInBundle].some((folder) => path.startsWith(`${folder}/`));
}

/** Filters the checksum list down to the files in the program's folder. */
function keepProgramChecksums(file: BundledFile): BundledFile {
  if (file.path !== checksumsFile) return file;
  const kept = [...parseSha256Sums(Buffer.concat(file.chunks).toString("utf8"))].filter(([path]) =>
    isProgramFile(path),
  );
  return { ...file, chunks: [Buffer.from(kept.map(([path, sum]) => `${sum}  ${path}\n`).join(""))] };
}

async function writeFile(runtime: Runtime, folder: string, { path, mode, chunks }: BundledFile): Promise<void> {
  await runtime.fs.makeDirectory(dirname(`${folder}/${path}`));
  await writeChunks(runtime, `${folder}/${path}`, chunks, { mode });
}

/** Moves the staged packages into STORM_LAB_HOME, and returns how many there are. */
async function movePackages({ runtime: { fs }, home }: ProvisionContext, staged: string): Promise<number> {
  const paths = (await listFiles(fs, staged)).filter((path) => packagesInBundle.includes(path.split("/")[0] ?? ""));
  for (const path of paths) {
    await fs.makeDirectory(dirname(`${home}/${path}`));
    await fs.rename(`${staged}/${path}`, `${home}/${path}`);
  }
  return paths.length;
}

async function isFree(fs: FileSystem, folder: string): Promise<boolean> {
  const stat = await fs.stat(folder);
  return stat === null || (stat.kind === "directory" && (await fs.list(folder)).length === 0);
}
