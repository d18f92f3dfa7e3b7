/** `npm run bench [-- NAME …]` runs one benchmark; without a name, the word count. `--NAME` works, too. */
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { print } from "./kit.ts";
import { describeSettings } from "./settings.ts";

const folder = fileURLToPath(new URL(".", import.meta.url));
const names = readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
  entry.isDirectory() ? [entry.name] : [],
);
const first = process.argv[2] === "--check" ? "regression" : (process.argv[2] ?? "word-count");
const isOption = first.startsWith("-") && !names.includes(first.slice(2));
const name = isOption ? "word-count" : first.replace(/^--/, "");
if (!names.includes(name)) throw new Error(`no benchmark is called ${name}: ${names.join(", ")}`);
// These two have different settings for each part, and print them themselves.
if (name !== "peer" && name !== "results") print(`${describeSettings(name)}\n`);
await import(`./${name}/bench.ts`);
