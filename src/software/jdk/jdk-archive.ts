/** Reads the names of Eclipse Temurin's archives, and finds those that this machine keeps. */
import { basename } from "../../platform/base/paths.ts";
import { type FileSystem, listFolderIfExists } from "../../runtime/index.ts";

export interface JdkArchive {
  readonly path: string;
  /** The major version. */
  readonly version: number;
  /** Adoptium's names for the processor and the system, such as `aarch64` and `mac`. */
  readonly architecture: string;
  readonly os: string;
  /** The installation folder's name, such as `temurin-17.0.6`, as IntelliJ IDEA would name it. */
  readonly name: string;
}

/** Matches names such as `OpenJDK17U-jdk_x64_linux_hotspot_17.0.6_10.tar.gz`, or `.zip` for Windows. */
const archiveName = /^OpenJDK(\d+)U-jdk_([a-z\d]+)_([a-z]+)_hotspot_(\d[\d.]*)_\d+\.(?:tar\.gz|zip)$/;

const adoptiumNames: Readonly<Record<string, string>> = {
  win32: "windows",
  darwin: "mac",
  arm64: "aarch64",
};

/** Converts a Node platform such as `darwin-arm64` to Adoptium's names. */
export function toAdoptiumSystem(system: string): Pick<JdkArchive, "architecture" | "os"> {
  const [os = "", architecture = ""] = system.split("-").map((name) => adoptiumNames[name] ?? name);
  return { architecture, os };
}

/** Parses the file name of a Temurin archive. Returns null for any other file. */
export function parseJdkArchive(path: string): JdkArchive | null {
  const [, version, architecture = "", os = "", release] = archiveName.exec(basename(path)) ?? [];
  if (version === undefined) return null;
  return { path, version: Number(version), architecture, os, name: `temurin-${release}` };
}

/** Returns the folder below STORM_LAB_HOME that has the archives, or on a host the JDK itself. */
export function getJdksFolder(labHome: string): string {
  return `${labHome}/jdks`;
}

/** Returns the archives that a bundle or the user has put below STORM_LAB_HOME, the newest first. */
export async function listJdkArchives(fs: FileSystem, labHome: string): Promise<JdkArchive[]> {
  const folder = getJdksFolder(labHome);
  return (await listFolderIfExists(fs, folder))
    .flatMap((name) => parseJdkArchive(`${folder}/${name}`) ?? [])
    .sort((a, b) => b.name.localeCompare(a.name, "en", { numeric: true }));
}

/** Returns the first archive for this system that has at least the major version `needed`. */
export function chooseJdkArchive(
  archives: readonly JdkArchive[],
  system: string,
  needed: number,
): JdkArchive | undefined {
  const { architecture, os } = toAdoptiumSystem(system);
  return archives.find((one) => one.architecture === architecture && one.os === os && one.version >= needed);
}
