/**
 * Bundles the pinned packages for the machine that imports the bundle, and for its nodes. A system without a pinned JDK
 * gets Eclipse Temurin's archive.
 */
import { basename, relative } from "../../src/platform/base/paths.ts";
import { allServices, getService } from "../../src/services/index.ts";
import {
  downloadPackages,
  findPackageSet,
  getDownloadsFolder,
  getPackagePath,
  listMissingPackages,
  type PackageSetName,
} from "../../src/tools/conda/index.ts";
import {
  chooseJdkArchive,
  downloadJdk,
  getJdk,
  getJdksFolder,
  hasNeededJava,
  installJdk,
  type JdkRequest,
  javaMin,
  listJdkArchives,
  readLocalJavaFacts,
} from "../../src/tools/index.ts";
import { type ClusterSpec, getTraits, type ProvisionContext } from "../index.ts";

/** The bundle's top-level folders that contain packages. Paths are the same as under STORM_LAB_HOME. */
export const packagesInBundle = [getDownloadsFolder, getJdksFolder].map((getFolder) => basename(getFolder("")));

export interface PackageRequest {
  /**
   * The importing machine's platform, such as `win32-x64`. Its nodes are assumed to run Linux on the same processor.
   */
  readonly system: string;
  /** Whether to include every package that the labs need, wherever their cluster runs. */
  readonly java: boolean;
  /** Whether to include a JDK, even for a system that has no pinned JDK. */
  readonly jdk: boolean;
  /** A cluster whose packages must be included. */
  readonly spec: ClusterSpec | null;
}

/** Maps each path in the bundle to its source file. Downloads are cached for the next export. Throws SL-DOWNLOAD. */
export async function fetchPackageFiles(
  { runtime, home }: ProvisionContext,
  request: PackageRequest,
  progress: Pick<JdkRequest, "signal" | "onProgress">,
): Promise<[string, string][]> {
  const systems = [...new Set([request.system, request.system.replace(/^\w+/, "linux")])];
  const sets = listSetNames(request).flatMap((name) => systems.flatMap((system) => findPackageSet(name, system) ?? []));
  await downloadPackages(runtime, home, sets, progress);
  const files = sets.flatMap(({ packages }) => packages.map((one) => getPackagePath(home, one)));
  for (const system of systems.filter((one) => request.jdk && findPackageSet("jdk", one) === undefined))
    files.push(
      (await downloadJdk(runtime, { ...progress, system, version: javaMin, folder: getJdksFolder(home) })).path,
    );
  return files.map((file) => [relative(home, file), file]);
}

function listSetNames({ java, jdk, spec }: PackageRequest): PackageSetName[] {
  const services = allServices.filter((service) => java || spec?.services?.includes(service));
  const needsImage = java || (spec !== null && getTraits(spec).createsMachines);
  return [
    ...(java || jdk ? ["jdk" as const] : []),
    ...services.flatMap((service) => getService(service).programs?.packageSet ?? []),
    ...(needsImage ? ["image" as const] : []),
  ];
}

/**
 * Installs the imported JDK for `system`, unless this machine has a suitable Java. It downloads nothing. Returns the
 * folder of the new JDK, or null. Throws SL-PACKAGE-INSTALL.
 */
export async function installBundledJdk(
  { runtime, home }: ProvisionContext,
  system: string,
  signal: AbortSignal | undefined,
): Promise<string | null> {
  if (hasNeededJava(await readLocalJavaFacts(runtime, []))) return null;
  const set = findPackageSet("jdk", system);
  if (set === undefined) {
    const archive = chooseJdkArchive(await listJdkArchives(runtime.fs, home), system, javaMin);
    return archive === undefined ? null : installJdk(runtime, archive);
  }
  if ((await listMissingPackages(runtime, home, [set])).length > 0) return null;
  return getJdk(runtime, home, javaMin, { signal }, system);
}
