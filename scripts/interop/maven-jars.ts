/**
 * Fetches jars with the ordinary `mvn` client into a folder below the system's temporary directory, never into the repository. Tests and
 * benchmarks use them to run other people's programs.
 */

import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readdir, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { type Artifact, projectFile } from "../../provision/index.ts";
import { timeouts } from "../../test/kit/timeouts.ts";

/**
 * Returns the folder `name` with the artifacts and everything they need at run time. The first call on a machine fetches them. Rejects with
 * the last lines of `mvn` when it is missing or fails.
 */
export function mavenJars(name: string, artifacts: readonly Artifact[]): Promise<string> {
  return fetched(name, artifacts, async (work) => {
    await writeFile(join(work, "pom.xml"), projectFile(artifacts));
    await mvn(["-f", join(work, "pom.xml"), "dependency:copy-dependencies", "-DincludeScope=runtime"], work);
  });
}

/** Fetches artifacts without their dependencies, for artifacts whose descriptions name parents that no registry has. */
export function bareMavenJars(name: string, artifacts: readonly Artifact[]): Promise<string> {
  return fetched(name, artifacts, async (work) => {
    for (const { group, artifact, version } of artifacts)
      await mvn(["dependency:copy", `-Dartifact=${group}:${artifact}:${version}`], work);
  });
}

async function mvn(args: readonly string[], work: string): Promise<void> {
  const words = ["-B", "-q", ...args, `-DoutputDirectory=${join(work, "jars")}`];
  await promisify(execFile)("mvn", words, { cwd: work, timeout: timeouts.job });
}

async function fetched(
  name: string,
  artifacts: readonly Artifact[],
  fetch: (work: string) => Promise<void>,
): Promise<string> {
  const folder = join(tmpdir(), `storm-lab-${name}`);
  const first = artifacts[0];
  const wanted = `${first?.artifact}-${first?.version}.jar`;
  const there = async () => (await readdir(folder).catch((): string[] => [])).includes(wanted);
  if (await there()) return folder;
  const work = await mkdtemp(`${folder}-`);
  try {
    await mkdir(join(work, "jars"));
    await fetch(work);
    // Two runs may fetch at the same time. The first to finish wins, and the other uses its jars.
    await rename(join(work, "jars"), folder).catch(async (error: unknown) => {
      if (!(await there())) throw error;
    });
  } finally {
    await rm(work, { recursive: true, force: true });
  }
  return folder;
}
