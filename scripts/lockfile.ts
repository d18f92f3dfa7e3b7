/**
 * Run `npm run lockfile` after a change of dependencies. npm leaves out packages that its registry lacks or that this
 * platform does not install, and `npm ci` then refuses the file. npm also records which registry it has asked.
 * This writes the file without addresses, and with entries for every platform.
 */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { findAbsent, type Lockfile } from "./dependencies/lockfile-gaps.ts";

const root = join(dirname(fileURLToPath(import.meta.url)), "..");
const folder = mkdtempSync(join(tmpdir(), "storm-lab-lockfile-"));
try {
  for (const name of ["package.json", "package-lock.json"]) copyFileSync(join(root, name), join(folder, name));
  const args = [
    "install",
    "--package-lock-only",
    "--ignore-scripts",
    "--omit-lockfile-registry-resolved",
    "--loglevel=error",
  ];
  const { status } = spawnSync("npm", args, { cwd: folder, stdio: "inherit" });
  if (status !== 0) throw new Error(`npm install ended with code ${status}`);
  const lockfile = JSON.parse(readFileSync(join(folder, "package-lock.json"), "utf8")) as Lockfile;
  writeFileSync(join(root, "package-lock.json"), `${JSON.stringify(fillGaps(lockfile), null, 2)}\n`);
} finally {
  rmSync(folder, { recursive: true });
}

/** Adds an entry for each absent package, with what npm needs to skip it on other platforms. */
function fillGaps(lockfile: Lockfile): Lockfile {
  const packages = { ...lockfile.packages };
  for (const { name, version, parent } of findAbsent(lockfile)) {
    const platform = /-(aix|android|darwin|freebsd|linux|netbsd|openbsd|sunos|win32)-([a-z0-9]+)(-musl)?$/.exec(name);
    if (platform === null) throw new Error(`${parent} wants ${name}, which names no platform`);
    const [, os = "", cpu = "", musl] = platform;
    packages[`node_modules/${name}`] = {
      version,
      cpu: [cpu],
      ...(packages[parent]?.dev === true ? { dev: true } : {}),
      ...(musl === undefined ? {} : { libc: ["musl"] }),
      optional: true,
      os: [os],
    };
    process.stdout.write(`added ${name} ${version}, which the registry did not offer\n`);
  }
  const { "": own, ...rest } = packages;
  const sorted = Object.entries(rest).sort(([a], [b]) => a.localeCompare(b, "en"));
  return { ...lockfile, packages: { ...(own === undefined ? {} : { "": own }), ...Object.fromEntries(sorted) } };
}
