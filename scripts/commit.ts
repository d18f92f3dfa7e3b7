/** Names the sources that a result was measured on. */
import { spawnSync } from "node:child_process";

/** Files that hold results. Writing a result into them does not change what was measured. */
const resultFiles = [":!docs/soak.md", ":!bench/RESULTS.md", ":!docs/growth"];

/** Returns the short id of the checkout's commit, with `+changes` if the files differ from it, or `unknown` outside a git repository. */
export function describeCommit(): string {
  const git = (...args: string[]) => spawnSync("git", args, { cwd: `${import.meta.dirname}/..`, encoding: "utf8" });
  const head = git("rev-parse", "--short=8", "HEAD");
  if (head.status !== 0) return "unknown";
  return head.stdout.trim() + (git("status", "--porcelain", "--", ".", ...resultFiles).stdout === "" ? "" : "+changes");
}
