/**
 * Fetches jars with the ordinary `mvn` client into a folder below the system's temporary directory, never into the
 * repository. Tests and benchmarks use them to run third-party programs.
 */

import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readdir, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { type Artifact, buildPom, formatXml } from "../../src/software/index.ts";
import { timeouts } from "../../test/kit/timeouts.ts";

/**
 * Returns the folder `name` with the artifacts and everything they need at run time. The first call on a machine
 * fetches them. Rejects with the last lines of `mvn` when it is missing or fails.
 */
export function fetchMavenJars(name: string, artifacts: readonly Artifact[]): Promise<string> {
  return fetchOnce(name, artifacts, async (work) => {
    await writeFile(join(work, "pom.xml"), formatXml(buildPom(artifacts)));
    await runMaven(["-f", join(work, "pom.xml"), "dependency:copy-dependencies", "-DincludeScope=runtime"], work);
  });
}

/** The plugin's current versions fail if they cannot read an artifact's POM. */
const copyWithoutPom = "org.apache.maven.plugins:maven-dependency-plugin:2.8:copy";

/** Fetches artifacts without their dependencies, for artifacts whose POMs name parents that no registry has. */
export function fetchBareMavenJars(name: string, artifacts: readonly Artifact[]): Promise<string> {
  return fetchOnce(name, artifacts, async (work) => {
    for (const { group, artifact, version } of artifacts)
      await runMaven([copyWithoutPom, `-Dartifact=${group}:${artifact}:${version}`], work);
  });
}

async function runMaven(args: readonly string[], work: string): Promise<void> {
  const mvnArgs = ["-B", "-q", ...args, `-DoutputDirectory=${join(work, "jars")}`];
  await promisify(execFile)("mvn", mvnArgs, { cwd: work, timeout: timeouts.job });
}

async function fetchOnce(
  name: string,
  artifacts: readonly Artifact[],
  fetch: (work: string) => Promise<void>,
): Promise<string> {
  const folder = join(tmpdir(), `storm-lab-${name}`);
  const first = artifacts[0];
  const jarName = `${first?.artifact}-${first?.version}.jar`;
  const isPresent = async () => (await readdir(folder).catch((): string[] => [])).includes(jarName);
  if (await isPresent()) return folder;
  const work = await mkdtemp(`${folder}-`);
  try {
    await mkdir(join(work, "jars"));
    await fetch(work);
    // Two runs may fetch at the same time. The first to finish wins, and the other uses its jars.
    await rename(join(work, "jars"), folder).catch(async (error: unknown) => {
      if (!(await isPresent())) throw error;
    });
  } finally {
    await rm(work, { recursive: true, force: true });
  }
  return folder;
}
