/** Installs a set of packages on this machine, or packs it for a node. Both operations are atomic. */
import { pipeline } from "node:stream/promises";
import { constants, createGzip } from "node:zlib";
import { getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import { writeTar } from "../../platform/base/tar.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { DownloadProgress } from "../download/download-files.ts";
import { createAtomically } from "../download/partial-path.ts";
import { writeChunks } from "../local-file.ts";
import { runTool } from "../tool.ts";
import { getPackedSetPath } from "./download-packages.ts";
import { packageInstallError } from "./errors.ts";
import { installMark, type PackageSet } from "./package-set.ts";
import { readPackageSet } from "./read-package-set.ts";

/**
 * Creates `folder` with the set's files, if its program runs on this machine.
 * An earlier installation there is replaced if it no longer runs.
 * Throws SL-PACKAGE-INSTALL, and the errors of `downloadPackages`.
 */
export async function installPackageSet(
  runtime: Runtime,
  labHome: string,
  set: PackageSet,
  folder: string,
  progress: DownloadProgress = {},
): Promise<void> {
  const { fs } = runtime;
  if ((await fs.stat(`${folder}/${installMark}`)) !== null) {
    if ((await findProblem(runtime, set, folder)) === null) return;
    await fs.remove(folder);
  }
  await createAtomically(runtime, folder, async (partial) => {
    for await (const { path, mode, content } of readPackageSet(runtime, labHome, set, progress)) {
      const target = `${partial}/${path}`;
      await fs.makeDirectory(dirname(target));
      if (content.kind === "link") await fs.link(content.to, target);
      if (content.kind === "file") await writeChunks(runtime, target, content.bytes(), { mode, isDurable: true });
    }
    const problem = await findProblem(runtime, set, partial);
    if (problem !== null) throw new Error(problem);
    await fs.writeFile(`${partial}/${installMark}`, new Uint8Array());
  }).catch((error: unknown) => rethrow(error, set, folder, progress));
}

/**
 * Returns the path of a `.tar.gz` with the set's files, which any Linux can unpack. It is cached for later nodes.
 * Throws like `installPackageSet`.
 */
export async function packPackageSet(
  runtime: Runtime,
  labHome: string,
  set: PackageSet,
  progress: DownloadProgress = {},
): Promise<string> {
  const file = getPackedSetPath(labHome, set);
  if ((await runtime.fs.stat(file)) !== null) return file;
  await createAtomically(runtime, file, (partial) =>
    pipeline(
      writeTar(readPackageSet(runtime, labHome, set, progress)),
      createGzip({ level: constants.Z_BEST_SPEED, chunkSize: 1 << 20 }),
      (chunks) => writeChunks(runtime, partial, chunks, { isDurable: true }),
    ),
  ).catch((error: unknown) => rethrow(error, set, file, progress));
  return file;
}

/**
 * Test-runs the program, and returns the problem or null. It must print its version, since an empty file also "runs".
 */
async function findProblem(
  runtime: Runtime,
  { trial: [program, ...args] }: PackageSet,
  folder: string,
): Promise<string | null> {
  if (program === undefined) return null;
  const run = await runTool(runtime, `${folder}/${program}`, args);
  return run?.code === 0 && run.output !== "" ? null : run?.output || `${program} cannot be started`;
}

function rethrow(error: unknown, { title }: PackageSet, place: string, { signal }: DownloadProgress): never {
  signal?.throwIfAborted();
  throw isStormLabError(error) ? error : packageInstallError(title, place, getErrorMessage(error));
}
