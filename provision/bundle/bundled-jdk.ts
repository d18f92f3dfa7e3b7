/** Carries Eclipse Temurin's own archives: one for the machine that imports the bundle, and one for its hosts. */
import { basename } from "../../src/platform/base/paths.ts";
import type { TarFile } from "../../src/platform/base/tar.ts";
import {
  chooseJdkArchive,
  downloadJdk,
  getJdksFolder,
  hasNeededJava,
  installJdk,
  type JdkRequest,
  javaMin,
  listJdkArchives,
  readLocalJavaFacts,
} from "../../src/tools/index.ts";
import type { ProvisionContext } from "../index.ts";

export const jdksInBundle = "jdks/";

/**
 * Returns the source file for each path in the bundle. The archives stay for the next export. Hosts are taken to be
 * virtual machines with Linux on the same processor. Throws SL-JDK-DOWNLOAD.
 */
export async function fetchJdkFiles(
  { runtime, home }: ProvisionContext,
  request: Pick<JdkRequest, "system" | "signal" | "onProgress">,
): Promise<[string, string][]> {
  const files: [string, string][] = [];
  for (const system of new Set([request.system, request.system.replace(/^\w+/, "linux")])) {
    const { path } = await downloadJdk(runtime, { ...request, system, version: javaMin, folder: getJdksFolder(home) });
    files.push([`${jdksInBundle}${basename(path)}`, path]);
  }
  return files;
}

/**
 * Keeps the archives for `up`, and installs the one for `system` unless this machine has a Java that fits.
 * Returns the folder of the new JDK, or null. Throws SL-JDK-UNPACK.
 */
export async function installJdkFiles(
  { runtime, home }: ProvisionContext,
  system: string,
  files: readonly TarFile[],
): Promise<string | null> {
  const { fs, processes } = runtime;
  const carried = files.filter(({ path }) => path.startsWith(jdksInBundle));
  if (carried.length === 0) return null;
  await fs.makeDirectory(getJdksFolder(home));
  for (const { path, bytes } of carried) {
    const target = `${getJdksFolder(home)}/${basename(path)}`;
    await fs.writeFile(`${target}.${processes.pid}`, bytes);
    await fs.rename(`${target}.${processes.pid}`, target);
  }
  if (hasNeededJava(await readLocalJavaFacts(runtime, []))) return null;
  const archive = chooseJdkArchive(await listJdkArchives(fs, home), system, javaMin);
  return archive === undefined ? null : installJdk(runtime, archive);
}
