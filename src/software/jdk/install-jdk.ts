/**
 * Unpacks Eclipse Temurin into `~/.jdks`, where storm-lab and IntelliJ IDEA look for JDKs. No environment variable is
 * changed.
 */
import { getErrorMessage, must } from "../../platform/base/index.ts";
import { join } from "../../platform/base/paths.ts";
import { type FileSystem, getHomeFolder, type Runtime } from "../../runtime/index.ts";
import { packageInstallError } from "../conda/errors.ts";
import { runTool } from "../tool.ts";
import { isSafePath, writeTarFiles } from "../unpack-tar.ts";
import type { JdkArchive } from "./jdk-archive.ts";

/**
 * Unpacks the .tar.gz $1 into a hidden folder, and renames that to $2 if its Java runs. On macOS, the JDK's home is in
 * Contents/Home.
 */
export const unpackJdkScript = `[ ! -e "$2" ] || { echo "$2 already exists" >&2; exit 1; }
work="\${2%/*}/.unpacking-$$"
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM
mkdir -p "$work" && tar -xzof "$1" -C "$work" || exit
for top in "$work"/*; do [ -d "$top/Contents/Home" ] && home=$top/Contents/Home || home=$top; done
"$home/bin/java" -version && mv "$top" "$2"`;

export function getUserJdksFolder({ processes }: Runtime): string {
  return join(processes.environment.HOME ?? getHomeFolder(), ".jdks");
}

/**
 * Installs the JDK atomically in `parent`, and returns its folder. Never replaces a folder. Throws SL-PACKAGE-INSTALL.
 */
export async function installJdk(
  runtime: Runtime,
  { path, name }: JdkArchive,
  parent = getUserJdksFolder(runtime),
): Promise<string> {
  const { fs, processes } = runtime;
  const folder = `${parent}/${name}`;
  if (!path.endsWith(".zip")) {
    const run = await runTool(runtime, "sh", ["-c", unpackJdkScript, "sh", path, folder]);
    if (run?.code !== 0) throw packageInstallError(name, folder, run?.output ?? "sh: not found");
    return folder;
  }
  const work = `${parent}/.unpacking-${processes.pid}`;
  try {
    await unpackZip(fs, path, work);
    await fs.rename(`${work}/${(await fs.list(work))[0]}`, folder);
    return folder;
  } catch (error) {
    throw packageInstallError(name, folder, getErrorMessage(error));
  } finally {
    await fs.remove(work);
  }
}

async function unpackZip(fs: FileSystem, file: string, into: string): Promise<void> {
  const { listZipEntries, readZipEntry } = await import("../../platform/base/zip-archive.ts");
  const archive = await fs.readFile(file);
  for (const entry of must(listZipEntries(archive), "the list of files")) {
    if (entry.name.endsWith("/")) continue;
    if (!isSafePath(entry.name)) throw new Error(`${entry.name} would be outside the folder`);
    const bytes = must(readZipEntry(archive, entry, entry.size), entry.name);
    await writeTarFiles(fs, [{ path: entry.name, isExecutable: false, bytes }], into);
  }
}
