/**
 * Bundles src/ into dist/: `cli.js` and `thread.js` (the program), `index.js`, `trident.js`, `lab.js`, `zeromq.js` and `zookeeper.js` (the
 * package), sharing chunks, so that a topology and the program that runs it meet in the same classes. Most packages stay outside; a role
 * that is imported lazily stays a chunk of its own.
 */
import {
  chmodSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { collectLicences, listPackageFolders } from "./binary/licences.ts";
import { packagesOutside, wasmInside, withRequire } from "./bundled-packages.ts";
import { buildPlayground } from "./playground/build.ts";
import { buildInputsDigest } from "./prepare.mjs";
import { buildProjectTypes } from "./project-types.ts";

/** A program that runs during a build may still load a chunk of the previous one. */
const keepOldChunksMs = 24 * 60 * 60_000;

const root = join(dirname(fileURLToPath(import.meta.url)), "..");
const dist = join(root, "dist");

const inputs = buildInputsDigest(root);
const result = await build({
  absWorkingDir: root,
  entryPoints: {
    cli: "src/cli/main.ts",
    thread: "src/cli/thread.ts",
    index: "src/index.ts",
    trident: "src/extensions/trident/index.ts",
    lab: "src/lab.ts",
    zeromq: "src/storm/transport/zeromq/library.ts",
    zookeeper: "src/zookeeper/client/package-library.ts",
  },
  outdir: "dist",
  bundle: true,
  splitting: true,
  format: "esm",
  platform: "node",
  target: "node24",
  // esbuild's own translation of `using` in a loop throws the error of an earlier turn again.
  supported: { using: true },
  // Our own labs import the package by its name.
  alias: { "storm-lab/lab": "./src/lab.ts" },
  external: packagesOutside,
  plugins: [wasmInside],
  metafile: true,
  sourcemap: "linked",
  chunkNames: "chunk-[hash]",
  write: false,
  logLevel: "warning",
}).catch(() => process.exit(1)); // esbuild has already printed the error.

const page = await build({
  absWorkingDir: root,
  entryPoints: { page: "src/web/page/main.ts" },
  outdir: "dist",
  bundle: true,
  minify: true,
  format: "esm",
  platform: "browser",
  target: "es2022",
  metafile: true,
  write: false,
  logLevel: "warning",
}).catch(() => process.exit(1));

const playground = await buildPlayground(root).catch(() => process.exit(1));

mkdirSync(dist, { recursive: true });
const written = new Set<string>();
// Chunks are written first, so that an entry never names a missing one.
const pageFiles = ["page.html", "page.css"].map((name) => ({
  path: join(dist, name),
  contents: readFileSync(join(root, "src", "web", "page", name)),
}));
pageFiles.push({ path: join(dist, "playground.html"), contents: playground });
pageFiles.push({ path: join(dist, "types.json.gz"), contents: buildProjectTypes(root) });
const programFiles = result.outputFiles.map(({ path, contents }) => ({
  path,
  contents: path.endsWith(".js") ? withRequire(contents) : contents,
}));
const entriesLast = [...page.outputFiles, ...pageFiles, ...programFiles].sort(
  (a, b) => getRank(a.path) - getRank(b.path),
);
for (const file of entriesLast) {
  replace(file.path, file.contents);
  written.add(basename(file.path));
}
const inside = listPackageFolders({ ...result.metafile.inputs, ...page.metafile.inputs });
replace(join(dist, "LICENSES"), collectLicences(inside.map((folder) => join(root, folder))));
written.add("LICENSES");
// `bundle export` leaves out the chunks that this list does not name.
replace(join(dist, ".chunks"), Buffer.from([...written].filter((name) => name.startsWith("chunk-")).join("\n")));
written.add(".chunks");
for (const name of readdirSync(dist)) {
  const path = join(dist, name);
  // Another build may rename or remove its files meanwhile.
  const modifiedMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
  if (!written.has(name) && name !== ".inputs" && Date.now() - modifiedMs > keepOldChunksMs)
    rmSync(path, { force: true });
}
linkCommand();
replace(join(dist, ".inputs"), Buffer.from(inputs));

function getRank(path: string): number {
  return basename(path).startsWith("chunk-") ? 0 : 1;
}

function replace(path: string, bytes: Uint8Array): void {
  const aside = `${path}.${process.pid}`;
  writeFileSync(aside, bytes);
  renameSync(aside, path);
}

/** Makes `storm-lab` a command of npm scripts in the checkout. */
function linkCommand(): void {
  const bin = join(root, "node_modules", ".bin");
  mkdirSync(bin, { recursive: true });
  chmodSync(join(root, "bin", "storm-lab.mjs"), 0o755);
  if (process.platform === "win32") {
    // A link needs an administrator there. Git Bash takes the file without an ending.
    writeFileSync(join(bin, "storm-lab.cmd"), '@node "%~dp0..\\..\\bin\\storm-lab.mjs" %*\r\n');
    writeFileSync(join(bin, "storm-lab"), '#!/bin/sh\nexec node "$(dirname "$0")/../../bin/storm-lab.mjs" "$@"\n');
    return;
  }
  const aside = join(bin, `.storm-lab.${process.pid}`);
  symlinkSync(join("..", "..", "bin", "storm-lab.mjs"), aside);
  renameSync(aside, join(bin, "storm-lab"));
}
