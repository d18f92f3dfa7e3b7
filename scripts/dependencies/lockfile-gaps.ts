/** Finds what package-lock.json lacks for `npm ci` to accept it on every platform. */

export interface LockedPackage {
  readonly version?: string;
  readonly dev?: boolean;
  readonly optional?: boolean;
  readonly os?: readonly string[];
  readonly cpu?: readonly string[];
  readonly libc?: readonly string[];
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

export interface Lockfile {
  readonly packages: Readonly<Record<string, LockedPackage>>;
}

export interface Absent {
  readonly name: string;
  readonly version: string;
  /** The key of the package that needs the missing one. */
  readonly parent: string;
}

/** Returns the packages that others need but the lockfile lacks. */
export function findAbsent({ packages }: Lockfile): Absent[] {
  const known = new Set(
    Object.keys(packages).map((key) => key.slice(key.lastIndexOf("node_modules/") + "node_modules/".length)),
  );
  return Object.entries(packages).flatMap(([parent, entry]) =>
    Object.entries({ ...entry.dependencies, ...entry.devDependencies, ...entry.optionalDependencies })
      .filter(([name]) => !known.has(name))
      .map(([name, version]) => ({ name, version, parent })),
  );
}
