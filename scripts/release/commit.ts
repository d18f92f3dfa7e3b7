/** Identifies the commit on which a result was measured. */
import { spawnSync } from "node:child_process";

/** Files that hold results. Writing a result into them does not change what was measured. */
const resultFiles = [
  ":!bench/RESULTS.md",
  ":!bench/results/measured.jsonl",
  ":!docs/benchmarks.svg",
  ":!docs/growth",
  ":!test/durations.json",
];

/**
 * Returns the short id of the checkout's commit, with `+changes` if the files differ from it,
 * or `unknown` outside a git repository.
 */
export function describeCommit(): string {
  const head = git("rev-parse", "--short=8", "HEAD");
  if (head.status !== 0) return "unknown";
  return head.stdout.trim() + (git("status", "--porcelain", "--", ".", ...resultFiles).stdout === "" ? "" : "+changes");
}

function git(...args: string[]) {
  return spawnSync("git", args, { cwd: `${import.meta.dirname}/../..`, encoding: "utf8" });
}
