/** Finds the labs that a change touches, so that the gate can verify them. */
import { spawnSync } from "node:child_process";

/**
 * Returns the ids of the labs whose files differ from `origin/main`, or from the last commit's parent if that branch
 * already has this commit. Returns null if git has neither commit, as in a clone of depth 1.
 */
export function listChangedLabs(root: string): string[] | null {
  const git = (...args: string[]) => {
    const { status, stdout } = spawnSync("git", args, { cwd: root, encoding: "utf8" });
    return status === 0 ? stdout.trim() : null;
  };
  const fork = git("merge-base", "HEAD", "origin/main");
  const base = fork === null || fork === git("rev-parse", "HEAD") ? "HEAD^" : fork;
  const changed = git("diff", "--name-only", "--no-renames", "-z", base, "--", "labs");
  if (changed === null) return null;
  const added = git("ls-files", "--others", "--exclude-standard", "-z", "labs") ?? "";
  const ids = `${changed}\0${added}`.split("\0").flatMap((path) => /^labs\/([^/]+)\//.exec(path)?.[1] ?? []);
  return [...new Set(ids)].sort();
}
