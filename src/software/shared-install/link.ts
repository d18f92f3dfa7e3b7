/**
 * Lets a student use a shared installation through symbolic links. All other code finds the files at their usual
 * paths, and creates whatever is missing in the student's own home.
 */
import { isDeepStrictEqual } from "node:util";
import { basename, dirname } from "../../platform/base/paths.ts";
import {
  type FileSystem,
  FsError,
  getLinkRecordPath,
  getSharedLinkPath,
  getSharedManifestPath,
  type Runtime,
  replaceFile,
} from "../../runtime/index.ts";
import { readMavenSettings } from "../apache/maven-settings.ts";
import { readSharedManifest, type SharedManifest, sharedMavenFolder } from "./manifest.ts";
import { findUntrustedPath } from "./trust.ts";

export interface LinkOptions {
  /** The student's STORM_LAB_HOME. */
  readonly labHome: string;
  /** The folders that may contain an installation, in order of preference. */
  readonly candidates: readonly string[];
  /** The ids of the accounts besides root whose files the student trusts. */
  readonly owners: readonly number[];
}

/** An installation that is ignored, because an untrusted account can change `path`. */
export interface UntrustedInstall {
  readonly folder: string;
  readonly path: string;
}

const nothing: SharedManifest = { home: [], maven: [] };

/**
 * Links the first installation among the candidates, or else the one that was linked before. The student's own files
 * are never replaced. Links to files that are gone or can no longer be trusted are removed. Returns the installation
 * that was refused, if any. Throws `FsError` and SL-MAVEN-FILE.
 */
export async function linkSharedInstall(runtime: Runtime, options: LinkOptions): Promise<UntrustedInstall | null> {
  const { fs } = runtime;
  const { labHome, candidates, owners } = options;
  const link = getSharedLinkPath(labHome);
  const found = await findInstall(fs, [...candidates, link]);
  if (found !== null && found.folder === (await fs.realPath(labHome))) return null;
  const path = found && (await findUntrustedPath(fs, found.folder, listUsedPaths(found), owners));
  const usable = path === null ? found : null;
  const wanted = usable?.manifest ?? nothing;
  const recorded = (await readSharedManifest(fs, getLinkRecordPath(labHome))) ?? nothing;
  const before = await fs.realPath(link);
  const isSameFolder = before === (usable?.folder ?? null);
  const isChanged = !isSameFolder || !isDeepStrictEqual(recorded, wanted);
  const listObsolete = (key: keyof SharedManifest) =>
    recorded[key].filter((each) => !isSameFolder || !wanted[key].includes(each));
  for (const each of listObsolete("home")) await removeLink(fs, labHome, each, before);
  if (usable !== null) await createLinks(fs, usable.folder, labHome, wanted.home);
  if (isChanged) {
    const { localRepository } = await readMavenSettings(runtime);
    for (const each of listObsolete("maven")) await removeLink(fs, localRepository, each, before);
    if (usable !== null) await createLinks(fs, `${usable.folder}/${sharedMavenFolder}`, localRepository, wanted.maven);
    await saveRecord(runtime, labHome, usable);
  }
  return found === null || path === null ? null : { folder: found.folder, path };
}

interface Install {
  /** The real path. */
  readonly folder: string;
  readonly manifest: SharedManifest;
}

async function findInstall(fs: FileSystem, candidates: readonly string[]): Promise<Install | null> {
  for (const candidate of candidates) {
    const manifest = await readSharedManifest(fs, getSharedManifestPath(candidate));
    const folder = manifest && (await fs.realPath(candidate));
    if (manifest !== null && folder !== null) return { folder, manifest };
  }
  return null;
}

function listUsedPaths({ folder, manifest }: Install): string[] {
  const below = [...manifest.home, sharedMavenFolder, "jdks"];
  return [getSharedManifestPath(folder), ...below.map((path) => `${folder}/${path}`)];
}

async function createLinks(fs: FileSystem, from: string, to: string, paths: readonly string[]): Promise<void> {
  for (const path of paths) {
    if ((await fs.stat(`${to}/${path}`)) !== null) continue;
    await fs.makeDirectory(dirname(`${to}/${path}`));
    await fs.link(`${from}/${path}`, `${to}/${path}`).catch(ignoreExisting);
  }
}

/** Removes `path` below `root` if it leads into the installation `folder`, or nowhere. */
async function removeLink(fs: FileSystem, root: string, path: string, folder: string | null): Promise<void> {
  const target = await fs.realPath(`${root}/${path}`);
  if (target !== null && (folder === null || !target.startsWith(`${folder}/`))) return;
  // Without its jars, a program's folder has only generated files, and would block a download to the same path.
  const isProgram = path.startsWith("apache/") && basename(path) === "lib";
  await fs.remove(`${root}/${isProgram ? dirname(path) : path}`);
}

async function saveRecord({ fs, random }: Runtime, labHome: string, install: Install | null): Promise<void> {
  const link = getSharedLinkPath(labHome);
  if ((await fs.realPath(link)) !== install?.folder) await fs.remove(link);
  if (install === null) return fs.remove(getLinkRecordPath(labHome));
  await fs.makeDirectory(labHome);
  await fs.link(install.folder, link).catch(ignoreExisting);
  await replaceFile(
    fs,
    getLinkRecordPath(labHome),
    Buffer.from(JSON.stringify(install.manifest)),
    `.${random.uint32()}`,
  );
}

/** Another command of the same student may have created the link first. */
function ignoreExisting(error: unknown): void {
  if (!(error instanceof FsError) || error.code !== "EEXIST") throw error;
}
