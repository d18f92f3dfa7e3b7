/**
 * `npm run release` builds everything that a release consists of into `release/VERSION`, and checks each file as a user
 * would use it. It builds in a fresh clone, so that no old chunk and no file that git ignores gets in. It publishes
 * nothing. It needs Linux, git, tar, a JDK, Maven, and the package registry for the Node of other systems.
 */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { executableNames } from "../src/runtime/index.ts";
import { runTool, withFolder } from "./binary/tools.ts";
import { checkExecutable, checkPlayground, checkTarball } from "./release/checks.ts";
import { describeCommit } from "./release/commit.ts";
import { findReleaseProblems, formatChecksums } from "./release/manifest.ts";

const root = join(import.meta.dirname, "..");
const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string };
const target = join(root, "release", version);
const commit = describeCommit();
const changelog = readFileSync(join(root, "CHANGELOG.md"), "utf8");
const { tag } = parseArgs({ options: { tag: { type: "string" } } }).values;
const problems = findReleaseProblems({ version, commit, changelog, isBuilt: existsSync(target), tag });
if (problems.length > 0) {
  process.stderr.write(problems.map((problem) => `✗ ${problem}\n`).join(""));
  process.exit(1);
}

/** A staging folder, which is renamed only when every file has passed its check. */
const unfinished = `${target}.unfinished`;
const built: string[] = [];
rmSync(unfinished, { recursive: true, force: true });
mkdirSync(unfinished, { recursive: true });
try {
  await withFolder(async (clone) => {
    runTool("git", ["clone", "--quiet", root, clone], root);
    runTool("npm", ["run", "--silent", "build"], clone);
    runTool("npm", ["run", "--silent", "build:java"], clone);
    await buildAll(clone);
  });
  const files = built.map((name) => [name, readFileSync(join(unfinished, name))] as const);
  writeFileSync(join(unfinished, "SHA256SUMS"), formatChecksums(files));
  runTool("sha256sum", ["--check", "--strict", "SHA256SUMS"], unfinished);
  renameSync(unfinished, target);
  process.stdout.write(`release/${version} has ${built.length} files and SHA256SUMS, from commit ${commit}.\n`);
} finally {
  rmSync(unfinished, { recursive: true, force: true });
}

async function buildAll(clone: string): Promise<void> {
  await addFile(`storm-lab-${version}.tgz`, (file, folder) => {
    runTool("npm", ["pack", "--silent", "--pack-destination", unfinished], clone);
    return checkTarball(file, folder, version);
  });
  // These names have no version, because they are the command that a student types.
  for (const [system, name] of Object.entries(executableNames)) {
    await addFile(name, (file, folder) => {
      runTool(process.execPath, ["scripts/binary.ts", "--for", system, "--output", file], clone);
      return checkExecutable(file, folder, version, system);
    });
  }
  await addFile(`storm-lab-${version}-playground.html`, (file) => {
    copyFileSync(join(clone, "dist", "playground.html"), file);
    return checkPlayground(file);
  });
}

/** `build` writes the file, checks it in an empty folder, and returns what the check has shown. */
async function addFile(name: string, build: (file: string, folder: string) => string): Promise<void> {
  const file = join(unfinished, name);
  await withFolder(async (folder) => {
    const result = build(file, folder);
    process.stdout.write(`✓ ${name}  ${Math.ceil(statSync(file).size / 1_000_000)} MB: ${result}\n`);
  });
  built.push(name);
}
