/** Looks up the pinned packages, which scripts/dependencies/pin-packages.ts writes. This code is pure. */
import pinned from "./pinned-packages.json" with { type: "json" };
import type { PackageSetName } from "./select-files.ts";

export interface CondaPackage {
  /** The path in the channel, such as `linux-64/sed-4.10-h19d0853_0.conda`. */
  readonly file: string;
  readonly bytes: number;
  /** The package's SHA-256 in hexadecimal. */
  readonly sha256: string;
}

/** The packages that make one program work on one system. */
export interface PackageSet {
  readonly name: PackageSetName;
  /** The platform and architecture, such as `linux-x64`. */
  readonly system: string;
  /** The main program with its version, such as `OpenJDK 17.0.18`. */
  readonly title: string;
  /** The name of the installation folder, such as `openjdk-17.0.18`. */
  readonly folderName: string;
  /** A command that succeeds if the installed program runs. Its path is relative to the installation folder. */
  readonly trial: readonly string[];
  readonly packages: readonly CondaPackage[];
}

/** The marker file of an installed set. storm-lab never replaces or removes a folder without it. */
export const installMark = ".installed-by-storm-lab";

export const pinnedSets = pinned as readonly PackageSet[];

/** Returns the set pinned for `system`, such as `win32-x64`, or undefined if there is none. */
export function findPackageSet(name: PackageSetName, system: string): PackageSet | undefined {
  return pinnedSets.find((set) => set.name === name && set.system === system);
}

const jdkSets = [
  { name: "jdk", version: 17 },
  { name: "jdk25", version: 25 },
] as const;

/** Returns the oldest pinned JDK that has at least the major version `needed`. */
export function findJdkSet(needed: number, system: string): PackageSet | undefined {
  const fitting = jdkSets.find(({ version }) => version >= needed);
  return fitting && findPackageSet(fitting.name, system);
}
