/**
 * Puts Apache's programs into a bundle. Each is one archive.
 * The machine that imports the bundle unpacks it below STORM_LAB_HOME/apache.
 */

import { basename } from "../../src/platform/base/paths.ts";
import { listFiles } from "../../src/runtime/index.ts";
import {
  type ApacheSoftware,
  apacheStormVersion,
  getSoftware,
  getSoftwareKind,
  packSoftware,
  resolveKafka,
  resolveSoftware,
  storm1Version,
  unpackSoftware,
} from "../../src/tools/index.ts";
import {
  type ClusterSpec,
  createSite,
  getClusterFilePath,
  getWorkerStormVersion,
  listClusterNames,
  type ProvisionContext,
  readClusterFile,
  resolveClusterLayout,
} from "../index.ts";

export const softwareInBundle = "apache";

/**
 * Packs the programs that this cluster runs. A missing program is downloaded first. Each archive is added to `packs`,
 * keyed by its path in the bundle. The caller must delete the archives.
 */
export async function packFor(
  provisionContext: ProvisionContext,
  spec: ClusterSpec,
  packs: Map<string, string>,
): Promise<void> {
  for (const software of createSite(provisionContext, await resolveClusterLayout(provisionContext, spec)).software) {
    // A program that is configured as a folder is not bundled; the user must copy it.
    if (getSoftwareKind(software.source) !== "folder") await pack(provisionContext, software, packs);
  }
}

/**
 * Like `packFor`, but packs the software for Java topologies: the default Apache Storm, and the version configured in
 * `clusterFile` (or, without a file, in each local cluster). Also packs Kafka, and the Storm 1 jar that is needed to
 * compile old sources.
 */
export async function packStorm(
  provisionContext: ProvisionContext,
  clusterFile: string | null,
  packs: Map<string, string>,
): Promise<void> {
  const files =
    clusterFile === null
      ? (await listClusterNames(provisionContext)).map((name) => getClusterFilePath(provisionContext, name))
      : [clusterFile];
  const versions = new Set([apacheStormVersion, storm1Version]);
  for (const file of files) versions.add(getWorkerStormVersion(await readClusterFile(provisionContext.runtime, file)));
  for (const version of versions)
    await pack(provisionContext, resolveSoftware(provisionContext.home, "apache-storm", version), packs);
  await pack(provisionContext, resolveKafka(provisionContext.home), packs);
}

async function pack(
  { runtime }: ProvisionContext,
  software: ApacheSoftware,
  packs: Map<string, string>,
): Promise<void> {
  await getSoftware(runtime, software);
  const file = `${software.home}.${runtime.processes.pid}.tar`;
  packs.set(`${softwareInBundle}/${basename(software.home)}.tar`, file);
  await packSoftware(runtime, software.home, file);
}

/**
 * Installs the bundle's Apache programs on this machine, skipping those that are already installed, and returns their
 * folders. `staged` is the folder under STORM_LAB_HOME that contains the unpacked bundle.
 */
export async function installSoftware({ runtime, home: base }: ProvisionContext, staged: string): Promise<string[]> {
  const { fs } = runtime;
  const homes: string[] = [];
  for (const file of await listFiles(fs, `${staged}/${softwareInBundle}`)) {
    const name = /^(\w[^/]*)\.tar$/.exec(file)?.[1];
    if (name === undefined) continue;
    const home = `${base}/apache/${name}`;
    homes.push(home);
    if ((await fs.stat(`${home}/lib`)) !== null) continue;
    await fs.makeDirectory(`${base}/apache`);
    await fs.rename(`${staged}/${softwareInBundle}/${file}`, `${home}.tar`);
    await unpackSoftware(runtime, home);
  }
  return homes;
}
