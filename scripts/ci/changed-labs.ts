/** Finds the labs that a change touches, so that the gate can verify them. */
import { spawnSync } from "node:child_process";
import { relative } from "node:path";
import { listVerifications, verificationFiles } from "../../test/e2e/labs/verification-table.ts";
import { getKind } from "../test/plan.ts";
import type { Command } from "./steps.ts";

/** Returns the step that runs `lab verify` for these labs in each of their languages, or none for no labs. */
export function planLabVerification(root: string, ids: readonly string[]): Command[] {
  const files = verificationFiles
    .filter((file) => listVerifications(file, true).some(({ id }) => ids.includes(id)))
    .map((file) => relative(root, file));
  if (files.length === 0) return [];
  const kinds = [...new Set(files.map(getKind))].join(",");
  return [["env", `STORM_LAB_CHANGED_LABS=${ids.join(",")}`, "npm", "test", "--", "--kinds", kinds, ...files]];
}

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
