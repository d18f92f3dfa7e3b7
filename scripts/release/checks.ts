/**
 * Checks each file of a release outside the clone. A check throws if it fails, and otherwise returns what it has shown.
 */
import assert from "node:assert/strict";
import { copyFileSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { thisSystem } from "../../src/runtime/index.ts";
import { executableFormat, hasLibraries, parseExecutableHeader } from "../../src/software/index.ts";
import { runTool } from "../binary/tools.ts";
import { findSystem } from "./manifest.ts";

/** Installs the npm package without install scripts, and uses its command. */
export function checkTarball(file: string, folder: string, version: string): string {
  const executables = runTool("tar", ["tzf", file], folder).match(/^package\/dist\/storm-lab.*$/gm);
  assert.equal(executables, null, "the npm package holds an executable");
  writeFileSync(join(folder, "package.json"), "{}\n");
  runTool("npm", ["install", "--ignore-scripts", "--no-audit", "--no-fund", file], folder);
  return checkCommand(join(folder, "node_modules", ".bin", "storm-lab"), folder, version);
}

/** The file for another system cannot run here, so only its native programs are looked at. */
export function checkExecutable(file: string, folder: string, version: string, system: string): string {
  assert.deepEqual([...new Set(readNativePrograms(file, folder).map(findSystem))], [system]);
  if (system !== thisSystem) return `its Node is for ${system}, and it was not run`;
  // Run a copy, because the executable unpacks next to itself and would pollute the release folder.
  const copy = join(folder, basename(file));
  copyFileSync(file, copy);
  return checkCommand(copy, folder, version);
}

function readNativePrograms(file: string, folder: string): Buffer[] {
  if (file.endsWith(".tar.gz")) {
    runTool("tar", ["xzf", file], folder);
    return globSync(["**/bin/node", "**/*.node"], { cwd: folder }).map((path) => readFileSync(join(folder, path)));
  }
  const bytes = readFileSync(file);
  if (file.endsWith(".exe")) return [bytes];
  const files = parseExecutableHeader(bytes)?.files.filter(({ path }) => path !== executableFormat.startScript) ?? [];
  assert.ok(hasLibraries(files), "the libraries for older systems are missing");
  return files.map(({ offset, length }) => gunzipSync(bytes.subarray(offset, offset + length)));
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
