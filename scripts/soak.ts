/**
 * `npm run soak -- NAME` runs a test in its full form, with many more seeds or minutes than `npm test`.
 * It prints what ran and the result. docs/soak.md says what each one checks.
 */
import { spawnSync } from "node:child_process";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { soaks } from "./test/soak-table.ts";

const root = join(dirname(fileURLToPath(import.meta.url)), "..");
const [name = ""] = process.argv.slice(2);
const soak = soaks[name];
if (soak === undefined) {
  process.stderr.write(`no soak is called "${name}": ${Object.keys(soaks).join(", ")}\n`);
  process.exit(2);
}
const startMs = performance.now();
process.stdout.write(`${name}: ${soak.what}, ${soak.measure}\n`);
const { status } = spawnSync(
  process.execPath,
  [join(root, "scripts/test.ts"), "--kinds", soak.kind, "--notes", "--extra-minutes", "180", soak.tests],
  { stdio: "inherit", env: { ...process.env, ...soak.env } },
);
process.stdout.write(`${name}: ${soak.measure}, took ${((performance.now() - startMs) / 60_000).toFixed(1)} minutes\n`);
process.exitCode = status ?? 1;
