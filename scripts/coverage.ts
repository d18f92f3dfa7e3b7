/**
 * `npm run coverage` runs the quick tests that import the sources, and prints which lines they have run. Words select
 * files, as with `npm test`. Editors read coverage/lcov.info. A source file that no test imports is not listed.
 */
import { spawnSync } from "node:child_process";
import { globSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { toSlashes } from "../src/platform/base/paths.ts";
import { planTests } from "./test/plan.ts";

const root = join(import.meta.dirname, "..");
const plan = planTests(globSync("test/**/*.test.ts", { cwd: root }).map(toSlashes), {
  set: "quick",
  filters: process.argv.slice(2),
});
// The tidy tests only read the sources, and those of e2e run the built program.
const files = plan.files.filter((file) => !/^test\/(tidy|e2e)\//.test(file));
if (files.length === 0) throw new Error("No test file that imports the sources has these words in its path.");
mkdirSync(join(root, "coverage"), { recursive: true });
const args = [
  "--conditions=storm-lab-source",
  "--test",
  "--experimental-test-coverage",
  "--test-coverage-include={src,provision}/**",
  "--test-reporter=spec",
  "--test-reporter-destination=stdout",
  "--test-reporter=lcov",
  "--test-reporter-destination=coverage/lcov.info",
];
// Coverage instrumentation makes the code several times slower.
const env = { STORM_LAB_TIMEOUT_FACTOR: "5", ...process.env };
process.exitCode = spawnSync(process.execPath, [...args, ...files], { cwd: root, env, stdio: "inherit" }).status ?? 1;
