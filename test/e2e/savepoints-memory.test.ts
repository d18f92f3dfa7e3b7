/**
 * Compares the peak memory of writing and restoring two savepoints, one with ten times as many keys as the other.
 * STORM_LAB_KEYS sets the larger number.
 */
import assert from "node:assert/strict";
import { readFile, rm, stat, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { eventually, inOrder, timeouts } from "../kit/index.ts";
import { type ClusterHome, createClusterHome } from "./cluster-processes.ts";
import { CountedText, name, save, savedCounts } from "./savepoints.ts";

const keys = Number(process.env.STORM_LAB_KEYS ?? 3000);
/** A key prefix so long that a million keys in memory would take twice `allowanceMib`. */
const prefix = "k".repeat(120);
/** The allowed memory growth. V8 frees used buffers only after many have accumulated. */
const allowanceMib = 56;
const mib = 1024 * 1024;

const peakRecorder = `import { appendFileSync } from "node:fs";
process.on("exit", () => appendFileSync(new URL("peaks.txt", import.meta.url), process.resourceUsage().maxRSS + "\\n"));
`;

/** Runs the command, and returns each version of its progress line and its peak memory. */
async function measure(lab: ClusterHome, args: readonly string[]): Promise<{ lines: string[]; peakMib: number }> {
  const peaks = lab.directory.join("peaks.txt");
  await rm(peaks, { force: true });
  const variables = { NODE_OPTIONS: `--import=${lab.directory.join("peak.mjs")}` };
  await using terminal = lab.startOnTerminal(args, undefined, variables);
  await terminal.exit(timeouts.job);
  assert.doesNotMatch(terminal.stdout, /SL-[A-Z]/);
  const peakKib = Math.max(...(await readFile(peaks, "utf8")).trim().split("\n").map(Number));
  const lines = terminal.stdout.split("\r\u001b[K").map((line) => line.replace(/ \d+:\d\d$/, ""));
  return { lines, peakMib: Math.round(peakKib / 1024) };
}

/**
 * Checks that two steps were shown in this order, each with a counter. With many keys, the counters must have advanced.
 */
function assertProgress(lines: readonly string[], steps: readonly RegExp[], isLarge: boolean): void {
  const all = [...new Set(lines)].join("\n");
  assert.match(all, inOrder(...steps));
  for (const step of steps) assert.ok(!isLarge || new Set(lines.filter((line) => step.test(line))).size > 1, all);
}

const keysStep = /^\D+… [\d,]+ \D*keys?$/;
const bytesStep = /^\D+… [\d.]+ \/ [\d.]+ MB$/;

async function saveAndRestore(lab: ClusterHome, count: number) {
  const text = new CountedText(lab, `${count}.txt`, count);
  await text.addRound(prefix);
  const topology = [savedCounts, text.path, "memory"];
  await lab.run(["submit", "--replace", "--fresh", ...topology]);
  const hasAllKeys = async () => {
    await rm(lab.directory.join("look.savepoint"), { force: true });
    return (await save(lab, "look.savepoint")) === count || undefined;
  };
  await eventually(hasAllKeys, timeouts.job, `${count} keys`);

  const file = `${count}.savepoint`;
  const isLarge = count >= 1_000_000;
  const written = await measure(lab, ["savepoint", name, "--to", file, "--kill"]);
  assertProgress(written.lines, [keysStep, bytesStep], isLarge);
  // Empty the input file, so that the restored counts can only come from the savepoint.
  await writeFile(text.path, "");
  const restored = await measure(lab, ["submit", "--from", file, ...topology]);
  assertProgress(restored.lines, [bytesStep, keysStep], isLarge);
  assert.ok(await hasAllKeys());
  const fileMib = Math.round((await stat(lab.directory.join(file))).size / mib);
  return { count, fileMib, writeMib: written.peakMib, restoreMib: restored.peakMib };
}

it("a savepoint shows its progress, and needs little more memory for ten times as many keys", {
  timeout: timeouts.test,
}, async (t) => {
  await using lab = await createClusterHome();
  await writeFile(lab.directory.join("peak.mjs"), peakRecorder);
  await lab.up("--zookeeper", "1", "--supervisors", "1");
  const small = await saveAndRestore(lab, keys / 10);
  const large = await saveAndRestore(lab, keys);
  for (const { count, fileMib, writeMib, restoreMib } of [small, large])
    t.diagnostic(
      `${count} keys, a file of ${fileMib} MiB: savepoint had ${writeMib} MiB, submit --from ${restoreMib} MiB`,
    );
  assert.ok(large.writeMib <= small.writeMib + allowanceMib, JSON.stringify({ small, large }));
  assert.ok(large.restoreMib <= small.restoreMib + allowanceMib, JSON.stringify({ small, large }));
});
