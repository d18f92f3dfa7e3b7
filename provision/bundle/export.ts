/** Writes the program, as it is installed here, into one archive. */
import { createHash } from "node:crypto";
import { basename, dirname, join, relative } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import packageFile from "../../package.json" with { type: "json" };
import { encodeTarEntry, type TarFile, tarEnd } from "../../src/platform/base/tar.ts";
import { type FileSystem, listFiles, readTextIfExists } from "../../src/runtime/index.ts";
import type { ProvisionContext } from "../index.ts";
import { listMavenFiles } from "./bundled-maven.ts";
import { type FetchedNode, fetchNode, findNodePackage } from "./bundled-node.ts";
import { packFor, packStorm } from "./bundled-software.ts";
import { bundleIncompleteError, bundleNotNeededError, pathOccupiedError } from "./errors.ts";
import type { Installation } from "./installation.ts";

/** The parts of the package that a bundle holds. A checkout has more. */
const parts = [
  "bin",
  "dist",
  "src",
  "provision",
  "labs",
  "docs",
  "package.json",
  "README.md",
  "README.zh.md",
  "CHANGELOG.md",
  "LICENSE",
  "NOTICE",
];
const needed = ["bin/storm-lab.mjs", "dist/cli.js", "package.json"];

/** Starts the program with the Node in the bundle, or else with the machine's own. */
const starter = `#!/bin/sh
here=$(CDPATH= cd -- "$(dirname -- "$0")" && pwd)
for node in "$here"/node_modules/node-*/bin/node; do
  [ -x "$node" ] && exec "$node" "$here/bin/storm-lab.mjs" "$@"
done
exec node "$here/bin/storm-lab.mjs" "$@"
`;

export interface ExportOptions {
  /** The absolute path of the archive. It must not exist. */
  readonly file: string;
  /** The system of the target machines, such as `darwin-arm64`. Default: this machine's. */
  readonly system?: string | undefined;
  /** A cluster.yaml. The bundle includes Apache's programs that this cluster runs. */
  readonly clusterFile?: string | undefined;
  /** True: the bundle includes Storm's jars and Maven's plugins. Default: false. */
  readonly java?: boolean;
  /** Called before the files for Java are downloaded, which takes minutes. */
  readonly onJavaDownload?: () => void;
  /** Aborts the writing. No partial archive is left. */
  readonly signal: AbortSignal;
}

export interface ExportResult {
  readonly file: string;
  /** The version of storm-lab. */
  readonly version: string;
  readonly platform: string;
  readonly arch: string;
  /** The number of files, without the start script and SHA256SUMS. */
  readonly files: number;
  /** The size of the archive. */
  readonly bytes: number;
  readonly unpackedBytes: number;
}

/** Writes a bundle. Throws SL-BUNDLE-NEEDLESS, SL-BUNDLE-EXISTS, SL-BUNDLE-INCOMPLETE and SL-APACHE-MAVEN. */
export async function exportBundle(
  context: ProvisionContext,
  installation: Installation,
  options: ExportOptions,
): Promise<ExportResult> {
  const { fs, singleFile, packageFolder } = installation;
  const { file, system = installation.system, clusterFile = null, java = false } = options;
  if (singleFile !== null) throw bundleNotNeededError(singleFile);
  if ((await fs.stat(file)) !== null) throw pathOccupiedError(file);
  const packs = new Map<string, string>();
  const partial = `${file}.${context.runtime.processes.pid}`;
  try {
    await using node = system === installation.system ? null : await fetchNode(context.runtime, system);
    if (clusterFile !== null) await packFor(context, clusterFile, packs);
    if (java) options.onJavaDownload?.();
    const forMaven = java ? await listMavenFiles(context, packageFolder) : [];
    if (java) await packStorm(context, clusterFile, packs);
    const paths = new Map([...(await listBundleFiles(installation, node)), ...packs, ...forMaven]);
    const sizes = await writeArchive(fs, partial, paths, options.signal);
    await fs.rename(partial, file);
    const [platform = "", arch = ""] = system.split("-");
    return { file, version: packageFile.version, platform, arch, files: paths.size, ...sizes };
  } finally {
    for (const path of [partial, ...packs.values()]) await fs.remove(path);
  }
}

/** `paths` gives the source file for each path in the bundle. */
async function writeArchive(
  fs: FileSystem,
  file: string,
  paths: ReadonlyMap<string, string>,
  signal: AbortSignal,
): Promise<Pick<ExportResult, "bytes" | "unpackedBytes">> {
  const sizes = { bytes: 0, unpackedBytes: 0 };
  const handle = await fs.open(file, "create");
  const read = async function* () {
    for await (const chunk of archive(fs, paths)) {
      sizes.unpackedBytes += chunk.length;
      yield chunk;
    }
  };
  const write = async (chunks: AsyncIterable<Uint8Array>) => {
    for await (const chunk of chunks) {
      await handle.write(chunk, sizes.bytes);
      sizes.bytes += chunk.length;
    }
  };
  await pipeline(Readable.from(read()), createGzip(), write, { signal }).finally(() => handle.close());
  return sizes;
}

async function* archive(fs: FileSystem, paths: ReadonlyMap<string, string>): AsyncGenerator<Uint8Array> {
  const sums: string[] = [];
  const encodeEntry = (one: TarFile): Uint8Array => {
    sums.push(`${createHash("sha256").update(one.bytes).digest("hex")}  ${one.path}\n`);
    return encodeTarEntry(one);
  };
  yield encodeEntry({ path: "storm-lab", isExecutable: true, bytes: Buffer.from(starter) });
  for (const [path, source] of paths) {
    const [stat, bytes] = await Promise.all([fs.stat(source), fs.readFile(source)]);
    yield encodeEntry({ path, isExecutable: ((stat?.mode ?? 0) & 0o100) !== 0, bytes });
  }
  yield encodeTarEntry({ path: "SHA256SUMS", isExecutable: false, bytes: Buffer.from(sums.join("")) });
  yield tarEnd;
}

/** Returns the source file for each path in the bundle. `node` replaces this machine's Node. Throws SL-BUNDLE-INCOMPLETE. */
async function listBundleFiles(
  { fs, packageFolder: root, system }: Installation,
  node: FetchedNode | null,
): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const part of parts) await addFiles(fs, found, join(root, part), part);
  for (const path of needed) if (!found.has(path)) throw bundleIncompleteError(path);
  await removeOldChunks(fs, found, root);
  const packages = new Map<string, string>();
  await addPackages(fs, packages, root, root);
  if (node !== null) {
    packages.delete(`node_modules/${findNodePackage(system)}`);
    packages.set(`node_modules/${node.name}`, node.folder);
  }
  for (const [path, folder] of packages) await addFiles(fs, found, folder, path);
  return found;
}

/** A checkout keeps the chunks of earlier builds for a day. `dist/.chunks` names those of the last build. */
async function removeOldChunks(fs: FileSystem, found: Map<string, string>, root: string): Promise<void> {
  const list = "dist/.chunks";
  if (!found.has(list)) throw bundleIncompleteError(list);
  const current = new Set((await readTextIfExists(fs, join(root, list)))?.split("\n"));
  for (const path of found.keys())
    if (path.startsWith("dist/chunk-") && !current.has(basename(path))) found.delete(path);
}

/** A package's own `node_modules` holds other packages, which are added by themselves. */
async function addFiles(fs: FileSystem, found: Map<string, string>, source: string, path: string): Promise<void> {
  if ((await fs.stat(source))?.kind === "file") found.set(path, source);
  for (const below of await listFiles(fs, source, "node_modules")) found.set(`${path}/${below}`, join(source, below));
}

interface Manifest {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

async function addPackages(fs: FileSystem, found: Map<string, string>, root: string, folder: string): Promise<void> {
  const manifest = Buffer.from(await fs.readFile(join(folder, "package.json"))).toString("utf8");
  const { dependencies = {}, optionalDependencies = {} } = JSON.parse(manifest) as Manifest;
  for (const name of Object.keys({ ...dependencies, ...optionalDependencies })) {
    const source = await findPackageFolder(fs, name, folder);
    if (source === null && !(name in optionalDependencies)) throw bundleIncompleteError(name);
    if (source === null) continue;
    const inside = relative(root, source);
    const path = inside.startsWith("..") ? `node_modules/${name}` : inside;
    if (found.has(path)) continue;
    found.set(path, source);
    await addPackages(fs, found, root, source);
  }
}

/** Looks for a package where Node does: next to the package that needs it, then further up. */
async function findPackageFolder(fs: FileSystem, name: string, from: string): Promise<string | null> {
  for (let folder = from; ; folder = dirname(folder)) {
    const candidate = join(folder, "node_modules", name);
    if ((await fs.stat(join(candidate, "package.json")).catch(() => null)) !== null) return candidate;
    if (folder === dirname(folder)) return null;
  }
}
