/**
 * Puts Apache's programs into a bundle. Each is one archive.
 * The machine that imports the bundle unpacks it below STORM_LAB_HOME/apache.
 */

import { basename } from "../../src/platform/base/paths.ts";
import type { TarFile } from "../../src/platform/base/tar.ts";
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
  createSite,
  getClusterFilePath,
  getWorkerStormVersion,
  listClusterNames,
  type ProvisionContext,
  readClusterFile,
  resolveClusterLayout,
} from "../index.ts";
import { jdksInBundle } from "./bundled-jdk.ts";
import { mavenInBundle } from "./bundled-maven.ts";

const inBundle = /^apache\/(\w[^/]*)\.tar$/;

/**
 * Packs the programs that the cluster of this file runs. A missing program is downloaded first.
 * `packs` gets each archive by its path in the bundle, and the caller deletes the archives.
 */
export async function packFor(
  provisionContext: ProvisionContext,
  clusterFile: string,
  packs: Map<string, string>,
): Promise<void> {
  const spec = await readClusterFile(provisionContext.runtime, clusterFile);
  for (const software of createSite(provisionContext, await resolveClusterLayout(provisionContext, spec)).software) {
    // If a program is given as a folder, its owner puts it onto the other machine too.
    if (getSoftwareKind(software.source) !== "folder") await pack(provisionContext, software, packs);
  }
}

/**
 * Packs the Apache Storm that runs Java topologies, like `packFor`: the usual one, which `local` and the labs use,
 * and the one that a cluster has chosen. That is the cluster of `clusterFile`; without a file,
 * each cluster of this machine. The jar of Storm 1 comes along, since the compiler needs it for old sources.
 * So does Kafka, which needs Java too.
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
  packs.set(`apache/${basename(software.home)}.tar`, file);
  await packSoftware(runtime, software.home, file);
}

/** Returns the files of storm-lab itself, with a list of checksums that names only these. */
export function excludeSoftware(files: readonly TarFile[]): TarFile[] {
  const isSoftware = (path: string) =>
    inBundle.test(path) || path.startsWith(mavenInBundle) || path.startsWith(jdksInBundle);
  return files.flatMap((file) => {
    if (isSoftware(file.path)) return [];
    if (file.path !== "SHA256SUMS") return [file];
    const lines = Buffer.from(file.bytes).toString("utf8").split("\n");
    return [{ ...file, bytes: Buffer.from(lines.filter((line) => !isSoftware(line.slice(66))).join("\n")) }];
  });
}

/** Unpacks the programs for the clusters of this machine, and leaves existing ones alone. Returns their folders. */
export async function installSoftware(
  provisionContext: ProvisionContext,
  files: readonly TarFile[],
): Promise<string[]> {
  const homes: string[] = [];
  for (const file of files) if (inBundle.test(file.path)) homes.push(await installSoftwarePack(provisionContext, file));
  return homes;
}

async function installSoftwarePack(
  { runtime, home: base }: ProvisionContext,
  { path, bytes }: TarFile,
): Promise<string> {
  const home = `${base}/apache/${inBundle.exec(path)?.[1]}`;
  if ((await runtime.fs.stat(`${home}/lib`)) !== null) return home;
  await runtime.fs.makeDirectory(`${base}/apache`);
  await runtime.fs.writeFile(`${home}.tar`, new Uint8Array(bytes));
  await unpackSoftware(runtime, home);
  return home;
}
