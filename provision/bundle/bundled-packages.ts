/**
 * Bundles the pinned packages for the machine that imports the bundle, and for its nodes. A system without a pinned JDK
 * gets Eclipse Temurin's archive. The sets are packed, so that no student has to do that for her nodes.
 */
import { basename, relative } from "../../src/platform/base/paths.ts";
import { allServices, getService } from "../../src/services/index.ts";
import {
  downloadPackages,
  findPackageSet,
  getDownloadsFolder,
  getPackagePath,
  getPackedSetPath,
  type PackageSet,
  type PackageSetName,
  packPackageSet,
} from "../../src/software/conda/index.ts";
import {
  chooseJdkArchive,
  downloadJdk,
  getJdk,
  getJdksFolder,
  hasNeededJava,
  installJdk,
  javaMin,
  listJdkArchives,
  readLocalJavaFacts,
} from "../../src/software/index.ts";
import { type ClusterSpec, getTraits } from "../index.ts";
import type { BundleContext } from "./bundle-context.ts";

/** The bundle's top-level folders that contain packages. Paths are the same as under STORM_LAB_HOME. */
export const packagesInBundle = [getDownloadsFolder, getJdksFolder].map((getFolder) => basename(getFolder("")));

export interface BundleRequest {
  /** Whether to include every package that the labs need, wherever their cluster runs. */
  readonly java: boolean;
  /** Whether to include a JDK, even for a system that has no pinned JDK. */
  readonly jdk: boolean;
  /** A cluster whose packages must be included. */
  readonly spec: ClusterSpec | null;
}

/** Returns the path and the size of each pinned package, which may not be downloaded yet. */
export function listPackageDownloads(
  { home, system }: BundleContext,
  request: BundleRequest,
): { path: string; size: number }[] {
  const packages = listSets(system, request).flatMap((set) => set.packages);
  return [...new Map(packages.map((one) => [getPackagePath(home, one), one.bytes]))].map(([path, size]) => ({
    path,
    size,
  }));
}

/** Maps each path in the bundle to its source file. Downloads are cached for the next export. Throws SL-DOWNLOAD. */
export async function fetchPackageFiles(context: BundleContext, request: BundleRequest): Promise<[string, string][]> {
  const { runtime, home, signal, onProgress } = context;
  const sets = listSets(context.system, request);
  if (sets.length > 0 || request.jdk) context.onStep("packages");
  await downloadPackages(runtime, home, sets, { signal, onProgress });
  const files: string[] = [];
  for (const set of sets) files.push(await packPackageSet(runtime, home, set, { signal }));
  const temurin = { signal, onProgress, version: javaMin, folder: getJdksFolder(home) };
  for (const system of listSystems(context.system))
    if (request.jdk && findPackageSet("jdk", system) === undefined)
      files.push((await downloadJdk(runtime, { ...temurin, system })).path);
  return files.map((file) => [relative(home, file), file]);
}

/** A machine's nodes are assumed to run Linux on the same processor. */
function listSystems(system: string): string[] {
  return [...new Set([system, system.replace(/^\w+/, "linux")])];
}

function listSets(system: string, { java, jdk, spec }: BundleRequest): PackageSet[] {
  const services = allServices.filter((service) => java || spec?.services?.includes(service));
  const needsImage = java || (spec !== null && getTraits(spec).createsMachines);
  const names: PackageSetName[] = [
    ...(java || jdk ? ["jdk" as const] : []),
    ...services.flatMap((service) => getService(service).programs?.packageSet ?? []),
    ...(needsImage ? ["image" as const] : []),
  ];
  return names.flatMap((name) => listSystems(system).flatMap((each) => findPackageSet(name, each) ?? []));
}

/** Returns true if the bundle's `paths` include a JDK, and this machine has no suitable Java. */
export async function needsBundledJdk(
  { runtime, home, system }: BundleContext,
  paths: readonly string[],
): Promise<boolean> {
  const files = paths.map((path) => `${home}/${path}`);
  const set = findPackageSet("jdk", system);
  const hasJdk = files.some((file) =>
    set === undefined ? file.startsWith(getJdksFolder(home)) : file === getPackedSetPath(home, set),
  );
  return hasJdk && !hasNeededJava(await readLocalJavaFacts(runtime, []));
}

/** Installs the imported JDK. Returns its folder, or null if it is for another system. Throws SL-PACKAGE-INSTALL. */
export async function installBundledJdk({
  runtime,
  home,
  system,
  signal,
  onStep,
}: BundleContext): Promise<string | null> {
  onStep("jdk");
  if (findPackageSet("jdk", system) !== undefined) return getJdk(runtime, home, javaMin, { signal }, system);
  const archive = chooseJdkArchive(await listJdkArchives(runtime.fs, home), system, javaMin);
  return archive === undefined ? null : installJdk(runtime, archive);
}
