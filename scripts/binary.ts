/**
 * `npm run build:binary` writes dist/storm-lab: the whole program in one file for Linux,
 * which needs neither Node nor npm. `-- --arch arm64` writes dist/storm-lab-arm64 for the other processor.
 * It can be built on Windows and macOS, too, for hosts. The same sources give the same bytes.
 */

import { chmodSync, copyFileSync, globSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { brotliCompressSync, constants } from "node:zlib";
import { findInstalledNode } from "../bin/modern-node.mjs";
import { findTeacherFiles } from "../provision/bundle/student-files.ts";
import { dirname, join, toSlashes } from "../src/platform/base/paths.ts";
import { joinFiles, realFileSystem, thisSystem } from "../src/runtime/index.ts";
import { executableFormat } from "../src/tools/index.ts";
import { collectDocumentFiles } from "../src/web/docs/index.ts";
import { readLibraries } from "./binary/libraries.ts";
import { collectLicences } from "./binary/licences.ts";
import { type Architecture, architectures, readZeromqAddon, resolveNode } from "./binary/native-files.ts";
import { buildProgramFiles, startScript } from "./binary/program-files.ts";
import { runTool, withFolder } from "./binary/tools.ts";
import { wrapExecutable } from "./binary/wrap.ts";

/** The marker in Node's binary that identifies it as a single executable application. */
const fuse = "NODE_SEA_FUSE_fce680ab2cc467b6e072b8b5df1996b2";
/** Processor names as `uname -m` prints them. */
const processors = { x64: "x86_64", arm64: "aarch64" };

const root = join(dirname(fileURLToPath(import.meta.url)), "..");
const { values } = parseArgs({
  options: {
    arch: { type: "string", default: process.arch },
    output: { type: "string" },
    progress: { type: "boolean", default: false },
  },
});
const arch = architectures.find((each) => each === values.arch);
if (arch === undefined) throw new Error(`--arch ${values.arch}: there are ${architectures.join(", ")}`);
await withFolder(async (folder) => {
  const libraries = await readLibraries(arch, values.progress);
  const program = readFileSync(await buildProgram(folder, arch, libraries.licences));
  const bytes = await wrapExecutable(
    processors[arch],
    new Map([[executableFormat.program, program], ...libraries.files]),
  );
  const target = values.output ?? join(root, "dist", arch === process.arch ? "storm-lab" : `storm-lab-${arch}`);
  // Write a new file, so that processes running from the old one are unaffected.
  writeFileSync(`${target}.${process.pid}`, bytes, { mode: 0o755 });
  renameSync(`${target}.${process.pid}`, target);
  const megabytes = Math.ceil(statSync(target).size / 1_000_000);
  const untried = thisSystem === `linux-${arch}` ? "" : `; it was not run: this machine is ${thisSystem}`;
  process.stdout.write(`${target}  ${megabytes} MB${untried}\n`);
});

/** Builds the program in `folder`. File names are kept relative, because Node embeds them in the executable. */
async function buildProgram(folder: string, arch: Architecture, libraryLicences: string): Promise<string> {
  const node = await resolveNode(root, folder, arch);
  const { files, packages } = await buildProgramFiles(root);
  const licences = collectLicences([...packages.map((folder) => join(root, folder)), dirname(dirname(node))]);
  const isMap = (name: string) => name.endsWith(".map");
  const carried = {
    program: joinFiles(new Map([...files].filter(([name]) => !isMap(name)))),
    "source-maps": compress(joinFiles(new Map([...files].filter(([name]) => isMap(name))))),
    package: joinFiles(
      new Map([...readPackageFiles(), ["LICENSES", Buffer.concat([licences, Buffer.from(libraryLicences)])]]),
    ),
    docs: compress(joinFiles(await collectDocumentFiles(realFileSystem, root))),
    "zeromq.node": readZeromqAddon(root, arch),
    // Worker threads start with this script, too.
    "start.cjs": await startScript(root),
  };
  for (const [name, bytes] of Object.entries(carried)) writeFileSync(join(folder, name), bytes);
  const config = {
    main: "start.cjs",
    output: "blob",
    disableExperimentalSEAWarning: true,
    // Accept Node options on the command line, because NODE_OPTIONS does not allow the V8 flags that we need.
    execArgvExtension: "cli",
    assets: Object.fromEntries(Object.keys(carried).map((name) => [name, name])),
  };
  writeFileSync(join(folder, "config.json"), JSON.stringify(config));
  runTool(findInstalledNode(root) ?? process.execPath, ["--experimental-sea-config", "config.json"], folder);
  const file = join(folder, "storm-lab");
  copyFileSync(node, file);
  chmodSync(file, 0o755);
  const postject = join(root, "node_modules", "postject", "dist", "cli.js");
  runTool(process.execPath, [postject, file, "NODE_SEA_BLOB", "blob", "--sentinel-fuse", fuse], folder);
  return file;
}

/** Compresses with a large window, to exploit redundancy between files. Qualities above 9 are much slower. */
function compress(bytes: Uint8Array): Buffer {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
  return brotliCompressSync(bytes, { params });
}

/** Returns the files that the program reads by path. Students get this executable, also as part of a bundle. */
function readPackageFiles(): [string, Uint8Array][] {
  const names = globSync(
    [
      "labs/**/*",
      "src/jvm/src/main/**/*.java",
      "dist/java/*.jar",
      "dist/page.*",
      "dist/playground.html",
      "dist/types.json.gz",
      "package.json",
      "LICENSE",
      "NOTICE",
    ],
    {
      cwd: root,
    },
  ).map(toSlashes);
  const teacherFiles = findTeacherFiles(names);
  return names
    .filter((name) => !teacherFiles.has(name) && statSync(join(root, name)).isFile())
    .sort()
    .map((name) => [name, readFileSync(join(root, name))]);
}
