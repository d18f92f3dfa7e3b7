/**
 * Writes the files that all Java processes of a machine share: the Log4j configuration, the launcher, and the Netty
 * extension.
 */

import { createHash } from "node:crypto";
import { loadSupportClasses, type Toolchain } from "../../../java/toolchain.ts";
import { dirname } from "../../../platform/base/paths.ts";
import { type Runtime, readBytesIfExists, replaceFile } from "../../../runtime/index.ts";
import { submitterLogging, workerLogging } from "../../../software/index.ts";
import { loadExtensionFiles } from "../listening/extension-files.ts";

/** Returns the file's path. `storm` is the folder of Apache Storm. */
export function writeWorkerLogging(runtime: Runtime, storm: string): Promise<string> {
  return keep(runtime, `${storm}/storm-lab-worker.xml`, Buffer.from(workerLogging));
}

/** Returns the file's path. `base`: STORM_LAB_HOME. */
export function writeSubmitterLogging(runtime: Runtime, base: string): Promise<string> {
  return keep(runtime, `${base}/submitter-log4j2.xml`, Buffer.from(submitterLogging));
}

/** The class that runs the program in a jar; see Launcher.java. It takes the program's class and arguments. */
export const launcherClass = "stormlab.launcher.Launcher";

/** Returns the folder that must be on the class path. */
export async function writeLauncher(toolchain: Toolchain): Promise<string> {
  const { runtime, labHome } = toolchain;
  const folder = `${labHome}/launcher`;

  for (const [path, bytes] of await loadSupportClasses(toolchain, "launcher"))
    await keep(runtime, `${folder}/${path}`, bytes);
  return folder;
}

/**
 * Returns the folder that must be on a worker's class path. Each version of the extension has a folder of its own,
 * because a worker loads some classes lazily, and may keep running while storm-lab is upgraded.
 */
export async function writeExtension(toolchain: Toolchain): Promise<string> {
  const { runtime, stormHome } = toolchain;
  const files = await loadExtensionFiles(toolchain);
  const hash = createHash("sha256").update(Buffer.concat([...files.values()]));
  const folder = `${stormHome}/storm-lab-extension-${hash.digest("hex").slice(0, 8)}`;
  for (const [path, bytes] of files) await keep(runtime, `${folder}/${path}`, bytes);
  return folder;
}

/**
 * Writes the file atomically, because other processes may be using it. An unchanged file is not rewritten, because that
 * would reset the log levels of running workers.
 */
async function keep({ fs, random }: Runtime, path: string, bytes: Buffer): Promise<string> {
  if ((await readBytesIfExists(fs, path))?.equals(bytes)) return path;
  await fs.makeDirectory(dirname(path));
  await replaceFile(fs, path, bytes, `.${random.uint32()}`);
  return path;
}
