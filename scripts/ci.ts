/**
 * Runs the checks of the whole repository. No test may be skipped, and missing programs are installed with apt-get. The
 * last line is `N passed, N failed`.
 *
 *   .ci/run                           the gate: npm test, lint, slower tests, a short run of each kind, changed labs
 *   npm run test:all                  every test file but those of the soak
 *   npm run test:all -- --shard 2/6   the second of six parts; the first also has the JUnit tests
 *   npm run test:all -- --record      also updates test/durations.json
 *   npm run test:all -- --cores 3     as many files at once as this many cores would take
 *   npm run test:all -- --lang 7      the seed that gives each slow file its language; the default is today's
 */
import { execFileSync } from "node:child_process";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { listChangedLabs, planLabVerification } from "./ci/changed-labs.ts";
import { installMissing } from "./ci/packages.ts";
import { type Command, runStep, type StepResult } from "./ci/steps.ts";
import { describeCommit } from "./release/commit.ts";

const root = join(import.meta.dirname, "..");
const write = (text: string) => void process.stdout.write(text);
const dayMs = 86_400_000;
const { values } = parseArgs({
  options: {
    all: { type: "boolean", default: false },
    shard: { type: "string", default: "1/1" },
    lang: { type: "string", default: String(Math.floor(Date.now() / dayMs)) },
    cores: { type: "string", default: String(availableParallelism()) },
    record: { type: "boolean", default: false },
  },
});

const npmTest: Command = ["npm", "test", "--", "--forbid-skips", ...(values.record ? ["--record"] : [])];
const javaTests: Command = ["npm", "run", "java"];
const allTests: Command = [
  ...npmTest,
  "--all",
  "--shard",
  values.shard,
  "--lang",
  values.lang,
  "--cores",
  values.cores,
];
const changedLabs = listChangedLabs(root);
const steps: readonly Command[] = values.all
  ? [...(values.shard.startsWith("1/") ? [javaTests] : []), allTests]
  : [
      npmTest,
      ["npm", "run", "lint"],
      javaTests,
      [...npmTest, "--gate"],
      ...planLabVerification(root, changedLabs ?? []),
    ];

write(`== commit ${describeCommit()}\n`);
if (changedLabs === null && !values.all) write("git has no earlier commit here, so no changed lab is verified\n");
installMissing();
// A release includes these jars. The gate runs without them, as a clone does.
if (values.all) execFileSync("npm", ["run", "build:java"], { cwd: root, stdio: "inherit" });
const results: StepResult[] = [];
for (const step of steps) results.push(await runStep(step, { cwd: root, write }));
// Repeat the failures at the end of the output, where people look first.
const failures = results.flatMap((result) => result.failures);
if (failures.length > 0) write(`\n== what failed\n${failures.join("\n")}\n`);
const sum = (key: "passed" | "failed") => results.reduce((count, result) => count + result[key], 0);
write(`\n${sum("passed")} passed, ${sum("failed")} failed\n`);
process.exitCode = sum("failed") === 0 ? 0 : 1;
