/** Carries what Maven needs to build the projects of `new java` and of the labs. `mvn package` then works without a network. */
import { existsSync } from "node:fs";
import { cp, mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { mavenSays, type Place, runTool } from "../../../../provision/index.ts";
import { packageFolder, type TarFile } from "../../../base/index.ts";
import { notBuilt } from "./errors.ts";

export const mavenInBundle = "maven/";

/** Maven 3.8 adds this library to the plugin that runs tests. A newer Maven would not fetch it for the class. */
const forOlderMaven = `<dependencies><dependency>
<groupId>org.codehaus.plexus</groupId><artifactId>plexus-utils</artifactId><version>1.1</version>
</dependency></dependencies>`;

/**
 * Builds the project with a repository of its own, which stays for the next export. Returns the source file for each path in the
 * bundle. Throws SL-APACHE-MAVEN.
 */
export async function mavenFiles({ runtime, home }: Place): Promise<[string, string][]> {
  const repository = `${home}/apache/maven-repository`;
  const project = await mkdtemp(join(tmpdir(), "storm-lab-"));
  try {
    await cp(join(packageFolder(), "labs/projects/java"), project, { recursive: true });
    const pom = await readFile(`${project}/pom.xml`, "utf8");
    await writeFile(`${project}/pom.xml`, pom.replace("maven-surefire-plugin</artifactId>", `$&${forOlderMaven}`));
    // Maven fetches what runs tests even when no test has this tag.
    const options = ["-B", "-q", "-U", "-f", project, `-Dmaven.repo.local=${repository}`, "-Dgroups=nothing"];
    const run = await runTool(runtime, "mvn", [...options, "clean", "package"]);
    if (run?.code !== 0) throw notBuilt(mavenSays(run));
  } finally {
    await rm(project, { recursive: true, force: true });
  }
  // The other files say where each one came from. A Maven with another mirror would then download it again.
  const paths = (await readdir(repository, { recursive: true })).filter((path) => /\.(jar|pom)$/.test(path));
  return paths.sort().map((path) => [`${mavenInBundle}${path}`, join(repository, path)]);
}

/** Adds the files that this user's Maven lacks to its repository, and returns that folder. Null: the bundle has no such files. */
export async function giveMaven({ runtime }: Place, files: readonly TarFile[]): Promise<string | null> {
  const carried = files.filter(({ path }) => path.startsWith(mavenInBundle));
  if (carried.length === 0) return null;
  let repository = join(homedir(), ".m2/repository");
  // Settings may name another folder. Maven tells it, and then finds no project in ours.
  await runTool(runtime, "mvn", ["-B", "-o", "-X", "-f", packageFolder()], (line) => {
    repository = /Using local repository at (.+)$/.exec(line)?.[1] ?? repository;
  });
  for (const { path, bytes } of carried) {
    const target = join(repository, path.slice(mavenInBundle.length));
    if (existsSync(target)) continue;
    await mkdir(dirname(target), { recursive: true });
    await writeFile(`${target}.${process.pid}`, bytes);
    await rename(`${target}.${process.pid}`, target);
  }
  return repository;
}
