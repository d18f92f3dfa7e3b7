/**
 * Collects the types of the npm package, and those that `new typescript` and `lab start` write into
 * a folder (docs/design/packaging.md).
 */

import { spawnSync } from "node:child_process";
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { gzipSync } from "node:zlib";
import { basename, dirname, join, toSlashes } from "../../src/platform/base/paths.ts";

const entryPoints = [
  "index.d.ts",
  "trident/index.d.ts",
  "storm/transport/zeromq/library.d.ts",
  "zookeeper/client/package-library.d.ts",
];
const zooKeeperTypes = "zookeeper/client/node-zookeeper-client.d.ts";
/**
 * The types of Node import those of undici. `storm-lab/zeromq` exports those of zeromq.
 * The keys are folders in `.types`.
 */
const packages = { node: "@types/node", "undici-types": "undici-types", zeromq: "zeromq" };

/** Returns the declarations of the npm package, each by its path below `src`. */
export function buildDeclarations(root: string): Map<string, string> {
  const files = emitDeclarations(root);
  addZooKeeperTypes(root, files);
  return files;
}

/** Returns a compressed JSON object with the text of each file, by its path. The same sources give the same bytes. */
export function buildProjectTypes(root: string, declarations: ReadonlyMap<string, string>): Buffer<ArrayBuffer> {
  const reached = listReached(entryPoints, (path) => declarations.get(path) ?? "");
  const files = new Map([...reached].map(([path, text]) => [`storm-lab/${path}`, text]));
  files.set("storm-lab/LICENSE", readFileSync(join(root, "LICENSE"), "utf8"));
  files.set(`storm-lab/${zooKeeperTypes}`, declarations.get(zooKeeperTypes) ?? "");
  for (const [folder, name] of Object.entries(packages)) {
    const cwd = join(root, "node_modules", name);
    for (const path of globSync(["**/*.d.ts", "package.json", "LICENSE*"], {
      cwd,
      exclude: ["node_modules", "lib/ts3.7"],
    })
      .map(toSlashes)
      .sort())
      files.set(`${folder}/${path}`, readFileSync(join(cwd, path), "utf8"));
  }
  return gzipSync(JSON.stringify(Object.fromEntries(files)));
}

/** Adds the hand-written ZooKeeper declarations and a reference to them, because the compiler emits neither. */
function addZooKeeperTypes(root: string, files: Map<string, string>): void {
  const library = "zookeeper/client/package-library.d.ts";
  files.set(zooKeeperTypes, readFileSync(join(root, "src", zooKeeperTypes), "utf8"));
  files.set(library, `/// <reference path="./${basename(zooKeeperTypes)}" />\n${files.get(library)}`);
}

/** Keeps only the files that the entry points reach. The compiler's errors matter only if one of these is missing. */
function emitDeclarations(root: string): Map<string, string> {
  const output = mkdtempSync(join(tmpdir(), "storm-lab-types-"));
  try {
    const args = ["node_modules/typescript-7/bin/tsc", "-p", "scripts/build/tsconfig.types.json", "--outDir", output];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: "utf8" });
    return listReached([...entryPoints, "lab.d.ts"], (path) => {
      const file = join(output, "src", path);
      if (!existsSync(file)) throw new Error(`The compiler wrote no src/${path}:\n${stdout}${stderr}`);
      return readFileSync(file, "utf8");
    });
  } finally {
    rmSync(output, { recursive: true, force: true });
  }
}

/** Returns the text of these declarations, and of all that they import. */
function listReached(entries: readonly string[], read: (path: string) => string): Map<string, string> {
  const files = new Map<string, string>();
  const reached = new Set(entries);
  for (const path of reached) {
    const text = read(path);
    files.set(path, text);
    const imports = text.replace(/\/\*\*.*?\*\//gs, "").matchAll(/(?:from |import\(?) ?"(\.[^"]+)\.[jt]s"/g);
    for (const [, specifier] of imports) reached.add(join(dirname(path), `${specifier}.d.ts`));
  }
  return files;
}
