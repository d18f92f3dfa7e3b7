/** Tests the staged install with a fake npm. test/e2e/install.test.ts uses the real npm. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { pathToFileURL } from "node:url";
import { isInstalled, listNeededPackages } from "../../../scripts/setup/install.mjs";
import { join } from "../../../src/platform/base/paths.ts";
import {
  createTemporaryDirectory,
  repositoryRoot,
  startProcess,
  type TemporaryDirectory,
  timeouts,
} from "../../kit/index.ts";

const small = ["@scope/bundler"];
const all = ["@scope/bundler", "@scope/linter"];

/**
 * A fake npm. It copies the lockfile into each package, so that tests can see which install wrote the package. It also
 * creates one shared dependency, and a command for each package.
 */
const fakeNpm = `
const fs = require("node:fs");
const names = Object.values(JSON.parse(fs.readFileSync("package.json"))).flatMap(Object.keys);
fs.mkdirSync("node_modules/.bin", { recursive: true });
for (const name of [...names, "shared"]) {
  fs.mkdirSync("node_modules/" + name + "/include", { recursive: true });
  if (process.env.FAULT === "kill") process.kill(process.ppid, "SIGKILL");
  if (process.env.FAULT) process.exit(1);
  fs.copyFileSync("package-lock.json", "node_modules/" + name + "/version");
  fs.writeFileSync("node_modules/.bin/" + name.split("/").pop(), "");
}
fs.writeFileSync("node_modules/.package-lock.json", "");`;

describe("the install of a checkout", () => {
  it("leaves out the tools and Node's headers, and later adds the tools without touching a package", async () => {
    await using dir = await createCheckout();
    await runInstall(dir, small);
    assert.deepEqual(list(dir, ".bin"), ["bundler", "library", "node-any", "shared"]);
    assert.deepEqual([list(dir, "node-any"), list(dir, "library")], [["version"], ["include", "version"]]);
    assert.deepEqual([isInstalled(dir.path, small), isInstalled(dir.path, all)], [true, false]);

    const kept = ["library", "shared", "@scope/bundler"].map((name) => dir.join("node_modules", name, "in-use"));
    for (const file of kept) writeFileSync(file, "");
    await runInstall(dir, all);
    assert.deepEqual(kept.map(existsSync), [true, true, true]);
    assert.deepEqual(list(dir, ".bin"), ["bundler", "library", "linter", "node-any", "shared"]);
    assert.deepEqual([isInstalled(dir.path, small), isInstalled(dir.path, all)], [true, true]);
  });

  it("is finished by the next call after a kill", async () => {
    await using dir = await createCheckout();
    for (const needed of [small, all]) {
      await runInstall(dir, needed, "kill");
      assert.equal(isInstalled(dir.path, needed), false);
      await runInstall(dir, needed);
      assert.equal(isInstalled(dir.path, needed), true);
    }
    assert.deepEqual(list(dir, "@scope/linter"), ["include", "version"]);
    assert.deepEqual(list(dir, "."), [".bin", ".storm-lab-installed", "@scope", "library", "node-any", "shared"]);
  });

  it("replaces the packages when the lockfile has changed, but only after npm has succeeded", async () => {
    await using dir = await createCheckout();
    const readVersion = () => readStagedPackages(dir)["node_modules/library"]?.version;
    await runInstall(dir, all);
    writeLockfile(dir, "2");
    await runInstall(dir, small, "fail");
    assert.deepEqual([isInstalled(dir.path, small), readVersion()], [false, "1"]);
    await runInstall(dir, small);
    assert.deepEqual([isInstalled(dir.path, small), readVersion(), list(dir, "@scope")], [true, "2", ["bundler"]]);
  });

  it("gives npm the URL of each archive, also for an alias and for a nested package", async () => {
    await using dir = await createCheckout();
    await runInstall(dir, small);
    assert.deepEqual(
      Object.values(readStagedPackages(dir)).map(({ resolved }) => resolved && new URL(resolved).pathname),
      [undefined, "/library/-/library-1.tgz", "/real/-/real-1.tgz", "/@scope/inner/-/inner-1.tgz"],
    );
  });

  it("accepts a manual npm ci, unless it omitted the devDependencies", async () => {
    await using dir = await createCheckout();
    mkdirSync(dir.join("node_modules"));
    writeFileSync(dir.join("node_modules/.package-lock.json"), "");
    assert.equal(isInstalled(dir.path, small), false);
    for (const name of all) mkdirSync(dir.join("node_modules", name), { recursive: true });
    assert.equal(isInstalled(dir.path, all), true);
  });

  it("has the linters only for the npm scripts of developers", () => {
    const { scripts } = JSON.parse(readFileSync(join(repositoryRoot, "package.json"), "utf8")) as {
      scripts: Record<string, string>;
    };
    const without = (name: string) =>
      Object.entries(scripts)
        .filter(([, line]) => !listNeededPackages(repositoryRoot, line.split(" ")[2]).includes(name))
        .map(([script]) => script);
    assert.deepEqual(without("@biomejs/biome"), ["start", "lab", "build", "build:binary"]);
  });

  it("does not mistake Yarn or pnpm for npm", async () => {
    await using dir = await createCheckout();
    for (const program of ["yarn.js", "pnpm.cjs"]) {
      writeFileSync(dir.join(program), fakeNpm);
      // The fake would succeed if it were used as npm. The real npm is not on this PATH.
      await runInstall(dir, [], "fail", { npm_execpath: dir.join(program), FAULT: undefined, PATH: dir.path });
    }
  });
});

async function createCheckout(): Promise<TemporaryDirectory> {
  const dir = await createTemporaryDirectory();
  const manifest = {
    dependencies: { library: "1" },
    optionalDependencies: { "node-any": "1" },
    devDependencies: Object.fromEntries(all.map((name) => [name, "1"])),
  };
  writeFileSync(dir.join("package.json"), JSON.stringify(manifest));
  writeLockfile(dir, "1");
  writeFileSync(dir.join("npm.cjs"), fakeNpm);
  return dir;
}

function writeLockfile(dir: TemporaryDirectory, version: string): void {
  const entry = { version, integrity: "sha512-x" };
  const packages = {
    "": {},
    "node_modules/library": entry,
    "node_modules/alias": { ...entry, name: "real" },
    "node_modules/library/node_modules/@scope/inner": entry,
  };
  writeFileSync(dir.join("package-lock.json"), JSON.stringify({ packages }));
}

/** Returns the packages of the lockfile from which `library` was installed. */
function readStagedPackages(dir: TemporaryDirectory): Record<string, { version?: string; resolved?: string }> {
  return JSON.parse(readFileSync(dir.join("node_modules/library/version"), "utf8")).packages;
}

async function runInstall(
  dir: TemporaryDirectory,
  needed: readonly string[],
  fault?: "kill" | "fail",
  env = {},
): Promise<void> {
  const module = pathToFileURL(join(repositoryRoot, "scripts/setup/install.mjs")).href;
  const code = `import(process.argv[1]).then(({ install }) => install(process.cwd(), process.argv.slice(2)))`;
  await using child = startProcess(process.execPath, ["-e", code, module, ...needed], {
    cwd: dir.path,
    env: { npm_execpath: dir.join("npm.cjs"), FAULT: fault, ...env },
  });
  const ended = await child.exit(timeouts.command);
  assert.equal(ended.code === 0, fault === undefined, child.stderr);
}

function list(dir: TemporaryDirectory, folder: string): string[] {
  return readdirSync(dir.join("node_modules", folder)).sort();
}
