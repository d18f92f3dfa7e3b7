/**
 * Tests a fresh clone, with the machine's oldest Node first on PATH and npm's scripts disabled.
 * Whatever command a new user types first must work, and several at once must not disturb each other.
 */

import assert from "node:assert/strict";
import { existsSync, readFileSync, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import { describe, it } from "node:test";
import {
  createTemporaryDirectory,
  type RunningProcess,
  repositoryRoot,
  startProcess,
  type TemporaryDirectory,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { writeTopologyFile } from "./local-runs.ts";
import { totalsPattern } from "./output-patterns.ts";

const skip =
  process.env.STORM_LAB_INSTALL === "1" ? false : "downloads packages: npm run test:all, or set STORM_LAB_INSTALL=1";

describe("a fresh clone", { skip }, () => {
  it("builds without the development tools, which the first npm test adds without reinstalling packages", async () => {
    await using dir = await createFreshClone();
    const run = (...args: string[]) => waitForOutput(startNpm(dir, args), timeouts.job);
    const tools = ["@biomejs/biome", "oxlint", "playwright-core", "typescript"];
    const listTools = () => tools.filter((name) => existsSync(dir.join("clone/node_modules", name)));
    const readInode = () => statSync(dir.join("clone/node_modules/zeromq/package.json")).ino;
    // Missing package types do not fail the compiler, but change the declarations that it emits.
    const readTypes = () => readFileSync(dir.join("clone/dist/types.json.gz"));
    await run("run", "build");
    assert.deepEqual(listTools(), []);
    const inode = readInode();
    const types = readTypes();

    await run("test", "--", "test/unit/kit");
    assert.deepEqual(listTools(), tools);
    assert.equal(readInode(), inode);
    await run("run", "build");
    assert.ok(readTypes().equals(types));
  });

  it("runs build, start and test concurrently as its first commands, with install scripts disabled", async () => {
    await using dir = await createFreshClone();
    await using build = startNpm(dir, ["run", "-s", "build"]);
    await using start = startNpm(dir, ["start"]);
    await using tests = startNpm(dir, ["test", "--", "test/unit/kit"]);
    await Promise.all([build, start, tests].map((each) => each.assertExit(0, timeouts.job)));
    // The launcher has its own texts, because it runs before any package is installed.
    const installs = (build.stderr + start.stderr + tests.stderr).match(/installing packages|正在安装依赖包/g) ?? [];
    assert.equal(installs.length, 1, "one of them installs, the others wait");
    assert.equal(existsSync(dir.join("clone", ".prepare.lock")), false);
    assert.match(start.stdout, totalsPattern("counts", 1_131_840, 57_406));
    assert.equal(start.stdout.includes("\u001b"), false, "plain lines where there is no terminal");
    assert.match(tests.stdout, /\n\d+ passed, 0 failed\n$/);

    await using command = startProcess("npx", ["storm-lab", "version"], {
      cwd: dir.join("clone"),
      env: buildOldNodeEnv(),
    });
    await command.assertExit(0, timeouts.job);
    assert.match(command.stdout, /^storm-lab \d+\.\d+\.\d+ \(Node v(2[6-9]|[3-9]\d)\./);
  });
});

describe("Node 26.0, the oldest version that runs the program directly", { skip }, () => {
  it("runs a topology on several threads", async () => {
    await using dir = await createTemporaryDirectory();
    const run = (program: string, ...args: string[]) =>
      waitForOutput(startProcess(program, args, { cwd: dir.path }), timeouts.job);
    const archive = await run("npm", "pack", "--silent", `node-linux-${process.arch}@26.0.0`);
    await run("tar", "xzf", archive.trim(), "package/bin/node");
    const file = await writeTopologyFile(dir, { conf: '{ "storm-lab.worker.threads": 3 }' });
    const launcher = join(repositoryRoot, "bin", "storm-lab.mjs");
    assert.match(await run(dir.join("package/bin/node"), launcher, "local", file, "--output", "json"), /"acked":5/);
  });
});

async function createFreshClone(): Promise<TemporaryDirectory> {
  const dir = await createTemporaryDirectory();
  await using clone = startProcess("git", ["clone", "-q", repositoryRoot, dir.join("clone")]);
  await clone.assertExit(0, timeouts.job);
  return dir;
}

function startNpm(dir: TemporaryDirectory, args: readonly string[]): RunningProcess {
  return startProcess("npm", args, { cwd: dir.join("clone"), env: buildOldNodeEnv() });
}

/** Leaves out the folders that npm has prepended to PATH for this run, and npm's other settings for this checkout. */
function buildOldNodeEnv(): Record<string, string | undefined> {
  const own = Object.keys(process.env).filter((name) => name.startsWith("npm_"));
  const path = (process.env.PATH ?? "").split(delimiter).filter((folder) => !folder.includes("node_modules"));
  return {
    ...Object.fromEntries(own.map((name) => [name, undefined])),
    npm_config_ignore_scripts: "true",
    PATH: path.join(delimiter),
    STORM_LAB_INSTALL: undefined,
  };
}
