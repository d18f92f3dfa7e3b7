/** Builds the release whose stored data and running clusters this checkout must take over. */
import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { buildExecutable, exportCommit } from "../../bench/baseline.ts";
import { repositoryRoot } from "./process.ts";
import { releaseCommit } from "./stored-data/contents.ts";

/** Returns the path of a release's executable. The first call installs its packages and builds it. */
export function buildRelease(commit: string = releaseCommit): string {
  const folder = join(repositoryRoot, "node_modules", ".cache", `release-${commit}`);
  const path = join(folder, "storm-lab");
  if (existsSync(path)) return path;
  mkdirSync(folder, { recursive: true });
  copyFileSync(buildExecutable(exportCommit(commit)), `${path}.${process.pid}`);
  renameSync(`${path}.${process.pid}`, path);
  // The first start unpacks the program, which must not count against a command's time limit.
  execFileSync(path, ["version"]);
  return path;
}
