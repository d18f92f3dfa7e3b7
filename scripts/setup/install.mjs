/**
 * Installs the packages of a checkout in parts (docs/design/packaging.md). npm works in a staging folder, and complete
 * packages are then moved into node_modules. So a cluster that runs from the checkout keeps its files, and an
 * interrupted install leaves no partial package. Plain JavaScript for any Node.
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";
import { localize } from "../../bin/language.mjs";
import { sleep } from "./lock.mjs";
import { packageRoles } from "./packages.mjs";

/**
 * The first line of the stamp is the digest of the lockfile.
 * The other lines name the devDependencies that were left out.
 */
const stampName = ".storm-lab-installed";
const stagingName = ".storm-lab-staging";
/** A placeholder host that npm replaces with the user's registry. */
const reservedHost = "registry.invalid";
/** The tolerance for comparing the times of package-lock.json and npm's hidden copy, which npm writes in any order. */
const sameWriteMs = 2000;
/** On Windows, a virus scanner holds new files open for a moment, and their folder cannot be moved meanwhile. */
const busyRetries = 100;
const busyRetryMs = 100;

/** Returns the packages that a script needs. `script` is its path from the root. */
export function listNeededPackages(root, script) {
  if (["bin/storm-lab.mjs", "scripts/build.ts", "scripts/binary.ts"].includes(script))
    return Object.values(packageRoles).flat();
  return Object.keys(readManifest(root).devDependencies);
}

/** True if the dependencies and the devDependencies in `needed` are those of the lockfile. */
export function isInstalled(root, needed) {
  return listLeftOut(root)?.every((name) => !needed.includes(name)) ?? false;
}

/** Installs missing packages. Replaces existing ones only if the lockfile changed. Throws if npm fails. */
export function install(root, needed) {
  const modules = join(root, "node_modules");
  const { dependencies, optionalDependencies, devDependencies } = readManifest(root);
  const leftOut = listLeftOut(root);
  const isFirst = leftOut === undefined;
  const absent = leftOut ?? Object.keys(devDependencies);
  const added = Object.entries(devDependencies).filter(([name]) => absent.includes(name) && needed.includes(name));
  const what = isFirst ? { en: "packages", zh: "依赖包" } : { en: "development tools", zh: "开发工具" };
  process.stderr.write(
    localize({
      en: `storm-lab: installing ${what.en} (first run only)\n`,
      zh: `storm-lab：正在安装${what.zh}（只需一次）\n`,
    }),
  );
  const digest = computeLockDigest(root);
  // Use a new folder, because an npm process from an interrupted install may still be writing to the old one.
  const staging = join(modules, stagingName, String(process.pid));
  remove(join(modules, stagingName));
  try {
    runNpm(root, staging, {
      ...(isFirst ? { dependencies, optionalDependencies } : {}),
      devDependencies: Object.fromEntries(added),
    });
    if (isFirst) {
      removeNodeHeaders(join(staging, "node_modules"), Object.keys(optionalDependencies));
      removePackages(modules);
    }
    moveMissing(join(staging, "node_modules"), modules);
  } finally {
    remove(join(modules, stagingName));
  }
  // Write the stamp atomically, because a truncated one would mark omitted packages as installed.
  const stamp = join(modules, stampName);
  fs.writeFileSync(`${stamp}.new`, [digest, ...absent.filter((name) => !needed.includes(name))].join("\n"));
  rename(`${stamp}.new`, stamp);
}

/**
 * Returns the devDependencies that are not installed yet, or undefined if node_modules is missing, incomplete or of
 * another lockfile.
 */
function listLeftOut(root) {
  const modules = join(root, "node_modules");
  const stamp = join(modules, stampName);
  const [digest, ...leftOut] = fs.existsSync(stamp) ? fs.readFileSync(stamp, "utf8").split("\n") : [];
  if (digest === computeLockDigest(root)) return leftOut;
  // This file exists only after a manual npm install has completed.
  const hidden = fs.statSync(join(modules, ".package-lock.json"), { throwIfNoEntry: false });
  if (hidden === undefined || hidden.mtimeMs + sameWriteMs < fs.statSync(join(root, "package-lock.json")).mtimeMs)
    return undefined;
  return Object.keys(readManifest(root).devDependencies).every((name) => fs.existsSync(join(modules, name)))
    ? []
    : undefined;
}

/**
 * `npm ci` installs the part of the lockfile that `manifest` reaches.
 * Install scripts stay off, whatever npm's settings are.
 */
function runNpm(root, folder, manifest) {
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(join(folder, "package.json"), JSON.stringify(manifest));
  fs.writeFileSync(join(folder, "package-lock.json"), JSON.stringify(readLockfileWithUrls(root)));
  if (fs.existsSync(join(root, ".npmrc"))) fs.copyFileSync(join(root, ".npmrc"), join(folder, ".npmrc"));
  const words =
    "ci --ignore-scripts --include=dev --include=optional --no-audit --no-fund --loglevel=error " +
    // Within `npm install -g`, this npm would inherit the options of that one.
    "--global=false --location=project --prefix=. --dry-run=false " +
    // Ignore engine requirements, because the packages run on the Node that is installed with them.
    `--engine-strict=false --replace-registry-host=${reservedHost}`;
  // This variable may point to Yarn or pnpm, so it is used only if it points to npm.
  const npm = process.env.npm_execpath;
  const options = { cwd: folder, stdio: ["ignore", 2, 2] };
  // On Windows npm is a `.cmd` file, which only a shell starts.
  const run = /(^|[\\/])npm[\w-]*\.c?js$/.test(npm ?? "")
    ? spawnSync(process.execPath, [npm, ...words.split(" ")], options)
    : spawnSync(`npm ${words}`, { ...options, shell: true });
  if (run.status !== 0)
    throw new Error(localize({ en: "npm ci failed; see its output above", zh: "npm ci 执行失败，详见上方输出" }));
}

/** Reads the lockfile, and adds download URLs. Without them, npm would first fetch each package's version list. */
function readLockfileWithUrls(root) {
  const lockfile = JSON.parse(fs.readFileSync(join(root, "package-lock.json"), "utf8"));
  for (const [path, entry] of Object.entries(lockfile.packages)) {
    if (entry.integrity === undefined) continue;
    const name = entry.name ?? path.split("node_modules/").pop();
    entry.resolved ??= `https://${reservedHost}/${name}/-/${name.split("/").pop()}-${entry.version}.tgz`;
  }
  return lockfile;
}

/** Removes the unused C++ headers, which make up a third of the bundled Node. */
function removeNodeHeaders(modules, names) {
  for (const name of names) if (name.startsWith("node-")) remove(join(modules, name, "include"));
}

/** Removes the packages, starting with the installation markers in case of an interruption. */
function removePackages(modules) {
  for (const name of [stampName, ".package-lock.json", ...fs.readdirSync(modules)])
    if (name !== stagingName) remove(join(modules, name));
}

/** Moves in the missing packages. Existing ones are identical, because they come from the same lockfile. */
function moveMissing(from, to) {
  fs.mkdirSync(to, { recursive: true });
  const present = new Set(fs.readdirSync(to));
  for (const name of fs.readdirSync(from)) {
    if (name === ".bin" || name.startsWith("@")) moveMissing(join(from, name), join(to, name));
    else if (name !== ".package-lock.json" && !present.has(name)) rename(join(from, name), join(to, name));
  }
}

function rename(from, to) {
  for (let retries = 0; ; retries++) {
    try {
      return fs.renameSync(from, to);
    } catch (error) {
      if (retries === busyRetries || !["EPERM", "EACCES", "EBUSY"].includes(error.code)) throw error;
      sleep(busyRetryMs);
    }
  }
}

function remove(path) {
  fs.rmSync(path, { recursive: true, force: true, maxRetries: 5 });
}

function readManifest(root) {
  return JSON.parse(fs.readFileSync(join(root, "package.json"), "utf8"));
}

function computeLockDigest(root) {
  return createHash("sha256")
    .update(fs.readFileSync(join(root, "package-lock.json")))
    .digest("hex");
}
