/**
 * `npm run lint` checks types, format, common faults and promises with other tools.
 * It runs every check, even after one has failed.
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";

/** This compiler is written in Go and takes a quarter of the time. The tidy tests read sources with the older one. */
const compiler = "node_modules/typescript-7/bin/tsc";
const types = ["--noEmit", "--incremental", "--tsBuildInfoFile", "node_modules/.cache/types.json", "-p", "."];
const typedFolders = ["src", "provision", "labs", "test", "bench", "scripts"];

/** The arguments of node for each check. Paths are relative to the repository. */
const checks: Readonly<Record<string, readonly string[]>> = {
  "types (tsc)": [compiler, ...types],
  "types of the page (tsc)": [compiler, "--noEmit", "-p", "src/web/page"],
  "format and lint (biome)": ["node_modules/@biomejs/biome/bin/biome", "check", "--error-on-warnings"],
  // Oxlint runs only the rules that need type information. Biome runs the others.
  "promises (oxlint)": ["node_modules/oxlint/bin/oxlint", "--type-aware", ...typedFolders],
};

let failed = 0;
for (const [name, args] of Object.entries(checks)) {
  const { status } = spawnSync(process.execPath, args, { cwd: join(import.meta.dirname, ".."), stdio: "inherit" });
  process.stdout.write(`${status === 0 ? "✓" : "✗ FAILED  "} ${name}\n`);
  if (status !== 0) failed++;
}
process.stdout.write(`${Object.keys(checks).length - failed} passed, ${failed} failed\n`);
process.exitCode = failed === 0 ? 0 : 1;
