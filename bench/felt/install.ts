/**
 * Measures what `npm start` does in a fresh clone before its first question.
 * npm's cache is empty, as on a student's laptop.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exportCommit } from "../baseline.ts";
import type { Figures } from "../comparison.ts";

export async function measureInstall(commit: string): Promise<Figures> {
  const cache = mkdtempSync(join(tmpdir(), "storm-lab-npm-cache-"));
  const folder = exportCommit(commit);
  try {
    const startMs = performance.now();
    const env = { ...process.env, npm_config_cache: cache };
    execFileSync("npm", ["start", "--", "--help"], { cwd: folder, env, stdio: "pipe" });
    const seconds = (performance.now() - startMs) / 1000;
    const kilobytes = Number.parseInt(
      execFileSync("du", ["-sk", "node_modules"], { cwd: folder, encoding: "utf8" }),
      10,
    );
    return { "npm start: install and build, s": seconds, "npm start: node_modules in MB": kilobytes / 1024 };
  } finally {
    for (const path of [cache, folder]) rmSync(path, { recursive: true, force: true });
  }
}
