/** Writes the program, as it is installed here, into one archive. */
import { createHash } from "node:crypto";
import { createWriteStream, existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { basename, dirname, join, relative, resolve } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import { isSingleFile, packageFolder, shellWord, type TarFile, tarEnd, tarEntry } from "../../../base/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { openPlace } from "../cluster/place.ts";
import { answer, commandSay } from "../texts.ts";
import { version } from "../version.ts";
import { mavenFiles } from "./carried-maven.ts";
import { type FetchedNode, fetchedNode, nodePackageOf } from "./carried-node.ts";
import { packFor, packStorm } from "./carried-software.ts";
import { incomplete, inTheWay, needless } from "./errors.ts";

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
const thisSystem = `${process.platform}-${process.arch}`;
const needed = ["bin/storm-lab.mjs", "dist/cli.js", "package.json"];

/** Starts the program with the Node in the bundle, or else with the machine's own. */
const starter = `#!/bin/sh
here=$(CDPATH= cd -- "$(dirname -- "$0")" && pwd)
for node in "$here"/node_modules/node-*/bin/node; do
  [ -x "$node" ] && exec "$node" "$here/bin/storm-lab.mjs" "$@"
done
exec node "$here/bin/storm-lab.mjs" "$@"
`;

export async function runExport(context: CommandContext, { args, options }: CommandInput): Promise<void> {
  if (isSingleFile()) throw needless(process.execPath);
  const file = resolve(String(args.file));
  if (existsSync(file)) throw inTheWay(file);
  const packs = new Map<string, string>();
  const system = typeof options.for === "string" ? options.for : thisSystem;
  try {
    const [place, hasJava] = [openPlace(context, "bundle"), options.java === true];
    await using node = system === thisSystem ? null : await fetchedNode(place.runtime, system);
    const clusterFile = options.file === undefined ? null : resolve(String(options.file));
    if (clusterFile !== null) await packFor(place, clusterFile, packs);
    if (hasJava) context.stderr.write(`${commandSay(context)("bundleGetsJava")}\n`);
    const forMaven = hasJava ? await mavenFiles(place) : [];
    if (hasJava) await packStorm(place, clusterFile, packs);
    const paths = new Map([...bundledFiles(packageFolder(), node), ...packs, ...forMaven]);
    await write(context, file, paths, { hasJava, system });
  } finally {
    for (const pack of packs.values()) await rm(pack, { force: true });
  }
}

/** `paths` gives the source file for each path in the bundle. */
async function write(
  context: CommandContext,
  file: string,
  paths: ReadonlyMap<string, string>,
  { hasJava, system }: { readonly hasJava: boolean; readonly system: string },
): Promise<void> {
  const [platform = "", arch = ""] = system.split("-");
  const aside = `${file}.${process.pid}`;
  let bytes = 0;
  const counted = async function* () {
    for await (const chunk of archive(paths)) {
      bytes += chunk.length;
      yield chunk;
    }
  };
  try {
    await pipeline(Readable.from(counted()), createGzip(), createWriteStream(aside), { signal: context.interrupted });
    await rename(aside, file);
  } catch (error) {
    await rm(aside, { force: true });
    throw error;
  }
  const told = { file, version, platform, arch, files: paths.size, bytes: statSync(file).size };
  const say = commandSay(context);
  const written = say("bundleWritten", { ...told, count: paths.size, megabytes: Math.ceil(told.bytes / 1024 / 1024) });
  const next = hasJava ? say("bundleNextJava", { file: shellWord(basename(file)) }) : say("bundleNext");
  answer(context, { v: 1, type: "bundle", ...told, unpackedBytes: bytes }, `${written}\n\n${say("next")}  ${next}\n`);
}

async function* archive(paths: ReadonlyMap<string, string>): AsyncGenerator<Uint8Array> {
  const sums: string[] = [];
  const entry = (one: TarFile): Uint8Array => {
    sums.push(`${createHash("sha256").update(one.bytes).digest("hex")}  ${one.path}\n`);
    return tarEntry(one);
  };
  yield entry({ path: "storm-lab", isExecutable: true, bytes: Buffer.from(starter) });
  for (const [path, source] of paths)
    yield entry({ path, isExecutable: (statSync(source).mode & 0o100) !== 0, bytes: readFileSync(source) });
  yield tarEntry({ path: "SHA256SUMS", isExecutable: false, bytes: Buffer.from(sums.join("")) });
  yield tarEnd;
}

/** Returns the source file for each path in the bundle. `node` replaces this machine's Node. Throws SL-BUNDLE-INCOMPLETE. */
function bundledFiles(root: string, node: FetchedNode | null): Map<string, string> {
  const found = new Map<string, string>();
  for (const part of parts) addFiles(found, join(root, part), part);
  for (const path of needed) if (!found.has(path)) throw incomplete(path);
  const packages = new Map<string, string>();
  addPackages(packages, root, root);
  if (node !== null) {
    packages.delete(`node_modules/${nodePackageOf(thisSystem)}`);
    packages.set(`node_modules/${node.name}`, node.folder);
  }
  for (const [path, folder] of packages) addFiles(found, folder, path);
  return found;
}

/** A package's own `node_modules` holds other packages, which are added by themselves. */
function addFiles(found: Map<string, string>, source: string, path: string): void {
  const stat = statSync(source, { throwIfNoEntry: false });
  if (stat?.isFile() === true) found.set(path, source);
  if (stat?.isDirectory() !== true) return;
  for (const name of readdirSync(source).sort())
    if (name !== "node_modules") addFiles(found, join(source, name), `${path}/${name}`);
}

interface Manifest {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

function addPackages(found: Map<string, string>, root: string, folder: string): void {
  const { dependencies = {}, optionalDependencies = {} } = JSON.parse(
    readFileSync(join(folder, "package.json"), "utf8"),
  ) as Manifest;
  for (const name of Object.keys({ ...dependencies, ...optionalDependencies })) {
    const source = folderOfPackage(name, folder);
    if (source === null && !(name in optionalDependencies)) throw incomplete(name);
    if (source === null) continue;
    const inside = relative(root, source);
    const path = inside.startsWith("..") ? `node_modules/${name}` : inside;
    if (found.has(path)) continue;
    found.set(path, source);
    addPackages(found, root, source);
  }
}

/** Looks for a package where Node does: next to the package that needs it, then further up. */
function folderOfPackage(name: string, from: string): string | null {
  for (let folder = from; ; folder = dirname(folder)) {
    const candidate = join(folder, "node_modules", name);
    if (existsSync(join(candidate, "package.json"))) return candidate;
    if (folder === dirname(folder)) return null;
  }
}
