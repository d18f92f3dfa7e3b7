/**
 * Checks each file of a release outside the clone. A check throws if it fails, and otherwise returns what it has shown.
 */
import assert from "node:assert/strict";
import { copyFileSync, globSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { executableFormat, unpackExecutable } from "../../src/tools/index.ts";
import { runTool } from "../binary/tools.ts";
import { findSystem } from "./manifest.ts";

const thisSystem = `${process.platform}-${process.arch}`;

/** Installs the npm package without install scripts, and uses its command. */
export function checkTarball(file: string, folder: string, version: string): string {
  const executables = runTool("tar", ["tzf", file], folder).match(/^package\/dist\/storm-lab.*$/gm);
  assert.equal(executables, null, "the npm package holds an executable");
  writeFileSync(join(folder, "package.json"), "{}\n");
  runTool("npm", ["install", "--ignore-scripts", "--no-audit", "--no-fund", file], folder);
  return checkCommand(join(folder, "node_modules", ".bin", "storm-lab"), folder, version);
}

export async function checkExecutable(file: string, folder: string, version: string, arch: string): Promise<string> {
  const files = (await unpackExecutable(readFileSync(file)))?.files ?? [];
  assert.ok(
    files.some(({ path }) => path === executableFormat.loader),
    "the libraries for older systems are missing",
  );
  for (const { path, bytes } of files) assert.equal(findSystem(Buffer.from(bytes)), `linux-${arch}`, path);
  // Run a copy, because the executable unpacks next to itself and would pollute the release folder.
  const copy = join(folder, basename(file));
  copyFileSync(file, copy);
  return arch === process.arch ? checkCommand(copy, folder, version) : `it is for ${arch}, and was not run`;
}

/**
 * Unpacks a bundle with the system's tar or unzip.
 * A bundle for another system cannot run here, so only its Node is looked at.
 */
export function checkBundle(file: string, folder: string, version: string, system: string): string {
  if (file.endsWith(".zip")) runTool("unzip", ["-q", file], folder);
  else runTool("tar", ["xzf", file], folder);
  const nodes = globSync("**/bin/node{,.exe}", { cwd: folder }).filter((path) => statSync(join(folder, path)).isFile());
  assert.deepEqual([...new Set(nodes.map((path) => findSystem(readFileSync(join(folder, path)))))], [system]);
  if (system !== thisSystem) return `its Node is for ${system}, and it was not run`;
  return checkCommand(join(folder, "storm-lab"), folder, version);
}

export function checkPlayground(file: string): string {
  const page = readFileSync(file, "utf8");
  assert.match(page, /<script\b/, `${basename(file)} has no script`);
  assert.doesNotMatch(page, /<(script|link|img)\b[^>]*\b(src|href)="(?!data:)/, `${basename(file)} loads another file`);
  return "it loads no other file";
}

/** Writes a new project, and runs its topology in two workers, so that ZeroMQ's native part is used, too. */
function checkCommand(command: string, folder: string, version: string): string {
  const run = (...args: string[]) =>
    runTool("env", [`STORM_LAB_HOME=${join(folder, "home")}`, command, ...args], folder);
  assert.equal((JSON.parse(run("version", "--output", "json")) as { version: string }).version, version);
  run("new", "typescript", "project");
  assert.match(readFileSync(join(folder, "project/.types/storm-lab/index.d.ts"), "utf8"), /\bTopologyBuilder\b/);
  assert.match(runTool("npm", ["test"], join(folder, "project")), /^. pass 1$/m);
  assert.match(run("local", "project/topology.ts", "--workers", "2", "--output", "json"), /"acked":[1-9]/);
  return "it has run a new project in two workers";
}
