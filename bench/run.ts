/** `npm run bench [-- NAME …]` runs one benchmark; without a name, the word count. `--NAME` works, too. */
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { print } from "./kit.ts";
import { describeSettings } from "./settings.ts";

const folder = fileURLToPath(new URL(".", import.meta.url));
const names = readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
  entry.isDirectory() ? [entry.name] : [],
);
// `--check` looks for performance regressions, while `check` benchmarks the `check` command.
const first = process.argv[2] === "--check" ? "regression" : (process.argv[2] ?? "word-count");
const isOption = first.startsWith("-") && !names.includes(first.slice(2));
const name = isOption ? "word-count" : first.replace(/^--/, "");
if (!names.includes(name)) throw new Error(`no benchmark is called ${name}: ${names.join(", ")}`);
// The `peer` benchmark has different settings for each suite, so they are not printed here.
if (name !== "peer") print(`${describeSettings(name)}\n`);
await import(`./${name}/bench.ts`);
