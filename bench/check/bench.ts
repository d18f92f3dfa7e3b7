/**
 * `npm run bench -- check` measures how many runs with faults `storm-lab check` does in the time that `storm-lab local --workers 2` needs
 * for one run. The commands take turns, each on 200 lines. The time of a check is that of the whole command.
 */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import type { CheckReport } from "../../src/index.ts";
import { createTemporaryDirectory, repositoryRoot, startStormLab, timeouts } from "../../test/kit/index.ts";
import { describeMachine, median, print } from "../kit.ts";

const rounds = 3;
const lines = 200;

await using folder = await createTemporaryDirectory();
const lab = join(repositoryRoot, "labs", "02-word-count");
const text = brotliDecompressSync(await readFile(join(lab, "text", "text.txt.br"))).toString();
await writeFile(
  folder.join("text.txt"),
  `${text
    .split("\n")
    .filter((line) => line.trim() !== "")
    .slice(0, lines)
    .join("\n")}\n`,
);
const cases = {
  "word count, 2,245 words": [join(lab, "solution", "topology.ts"), "--input", "text.txt"],
  "orders through two bolts": [join(repositoryRoot, "test", "corpus", "typescript", "pipeline.ts")],
};

print(describeMachine());
for (const [title, args] of Object.entries(cases)) {
  const samples: { localMs: number; checkMs: number; runs: number }[] = [];
  for (let round = 0; round < rounds; round++) {
    const { ms: localMs } = await measure(["local", "--workers", "2", ...args]);
    const { ms: checkMs, stdout } = await measure(["check", ...args]);
    const runs = (JSON.parse(stdout) as CheckReport).properties.find(({ name }) => name === "nothing-lost")?.runs ?? 0;
    samples.push({ localMs, checkMs, runs });
  }
  const seconds = (key: "localMs" | "checkMs") => (median(samples.map((each) => each[key])) / 1000).toFixed(2);
  const ratio = median(samples.map(({ localMs, checkMs, runs }) => (runs * localMs) / checkMs));
  const check = `check ${seconds("checkMs")} s for ${median(samples.map(({ runs }) => runs))} runs with faults`;
  print(`${title}: local ${seconds("localMs")} s; ${check}; ${ratio.toFixed(1)} runs in the time of one`);
}
print("\ngoal: at least 20 runs in the time of one; a check ends within 30 s");

async function measure(args: readonly string[]): Promise<{ ms: number; stdout: string }> {
  const startMs = performance.now();
  await using child = startStormLab(["--output", "json", ...args], {
    cwd: folder.path,
    env: { STORM_LAB_HOME: folder.join("home") },
  });
  await child.exit(timeouts.job);
  if (child.stdout === "") throw new Error(child.stderr);
  return { ms: performance.now() - startMs, stdout: child.stdout };
}
