/** Identifies the commit on which a result was measured. */
import { spawnSync } from "node:child_process";

/** Files that hold results. Writing a result into them does not change what was measured. */
const resultFiles = [":!docs/soak.md", ":!bench/RESULTS.md", ":!docs/growth", ":!test/durations.json"];
const changesByCommit = new Map<string, string[] | undefined>();

/**
 * Returns the short id of the checkout's commit, with `+changes` if the files differ from it,
 * or `unknown` outside a git repository.
 */
export function describeCommit(): string {
  const head = git("rev-parse", "--short=8", "HEAD");
  if (head.status !== 0) return "unknown";
  return head.stdout.trim() + (git("status", "--porcelain", "--", ".", ...resultFiles).stdout === "" ? "" : "+changes");
}

/** Returns the paths that differ from a commit of `describeCommit`, or undefined if git does not have that commit. */
export function listChanges(commit: string): readonly string[] | undefined {
  if (!changesByCommit.has(commit)) {
    const { status, stdout } = git("diff", "--name-only", "--end-of-options", commit.replace("+changes", ""), "--");
    changesByCommit.set(commit, status === 0 ? stdout.split("\n").slice(0, -1) : undefined);
  }
  return changesByCommit.get(commit);
}

function git(...args: string[]) {
  return spawnSync("git", args, { cwd: `${import.meta.dirname}/../..`, encoding: "utf8" });
}
