/**
 * Determines which platforms the native addons in an archive support, and which nodes they do not. This code is pure.
 */
import type { NpmPackage } from "./npm-packages.ts";

export interface NativeAddon extends Pick<NpmPackage, "name" | "optionalDependencies"> {
  /** The supported platforms, such as `linux-x64`, sorted. */
  readonly systems: readonly string[];
}

export interface ForeignAddon extends Pick<NativeAddon, "name" | "systems"> {
  /** The node platform for which the package has no addon. */
  readonly nodeSystem: string;
  /** The packages that hold the missing addon, as `npm install` takes them. An empty list means that none is known. */
  readonly install: readonly string[];
}

/**
 * Sources: `e_machine` in elf(5), `cputype` in Apple's mach/machine.h, and the machine types of Microsoft's PE format.
 */
const elfProcessors: Readonly<Record<number, string>> = { 3: "ia32", 40: "arm", 62: "x64", 183: "arm64" };
const machOProcessors: Readonly<Record<number, string>> = { 16777223: "x64", 16777228: "arm64" };
const peProcessors: Readonly<Record<number, string>> = { 332: "ia32", 34404: "x64", 43620: "arm64" };
const headerBytes = 64;

/**
 * `files` maps absolute paths to contents. Many packages have one optional dependency per platform, whose addon is
 * attributed to the parent package.
 */
export function listNativeAddons(
  packages: readonly NpmPackage[],
  files: ReadonlyMap<string, Uint8Array>,
): NativeAddon[] {
  const addons = new Map<NpmPackage, Set<string>>();
  const findOptionalParent = ({ name }: NpmPackage) =>
    packages.find(({ optionalDependencies }) => Object.hasOwn(optionalDependencies, name));
  for (const holder of packages) {
    const contents = holder.files.flatMap(({ path }) => (path.endsWith(".node") ? (files.get(path) ?? []) : []));
    const systems = contents.flatMap(readSystems);
    const isForOneSystem = /\b(linux|linuxmusl|darwin|win32)-/.test(holder.name);
    const owner = (isForOneSystem ? findOptionalParent(holder) : undefined) ?? holder;
    // Skip other optional dependencies, such as fsevents, because their parent works without them.
    if (systems.length === 0 || findOptionalParent(owner) !== undefined) continue;
    addons.set(owner, new Set([...(addons.get(owner) ?? []), ...systems]));
  }
  return [...addons].map(([{ name, optionalDependencies }, systems]) => ({
    name,
    optionalDependencies,
    systems: [...systems].sort(),
  }));
}

export function findForeignAddons(addons: readonly NativeAddon[], nodeSystems: readonly string[]): ForeignAddon[] {
  return addons.flatMap(({ name, systems, optionalDependencies }) =>
    nodeSystems
      .filter((nodeSystem) => !systems.includes(nodeSystem))
      .map((nodeSystem) => {
        const install = Object.entries(optionalDependencies)
          .filter(
            ([each]) =>
              each.endsWith(nodeSystem) || each.endsWith(`${nodeSystem}-gnu`) || each.endsWith(`${nodeSystem}-glibc`),
          )
          .map(([each, version]) => `${each}@${version}`);
        return { name, systems, nodeSystem, install };
      }),
  );
}

/** Returns the platforms in a native library's header, or an empty list for an unknown format. */
function readSystems(bytes: Uint8Array): string[] {
  if (bytes.length < headerBytes) return [];
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const format = (platform: string, processor: string | undefined) =>
    processor === undefined ? [] : [`${platform}-${processor}`];
  if (file.toString("latin1", 0, 4) === "\x7fELF") return format("linux", elfProcessors[file.readUInt16LE(18)]);
  if (file.readUInt32LE(0) === 0xfeedfacf) return format("darwin", machOProcessors[file.readUInt32LE(4)]);
  // A universal binary of macOS begins with a table of its processors, in rows of 20 bytes.
  if (file.readUInt32BE(0) === 0xcafebabe)
    return [8, 28, 48]
      .slice(0, file.readUInt32BE(4))
      .flatMap((at) => format("darwin", machOProcessors[file.readUInt32BE(at)]));
  const peAt = file.readUInt32LE(60);
  if (file.toString("latin1", 0, 2) !== "MZ" || peAt + 6 > file.length) return [];
  return format("win32", peProcessors[file.readUInt16LE(peAt + 4)]);
}
