/**
 * Carries what Maven needs to build the projects of `new java` and of the labs.
 * `mvn package` then works without a network.
 */
import { dirname, join } from "../../src/platform/base/paths.ts";
import { copyFolder, createTemporaryFolder, listFiles } from "../../src/runtime/index.ts";
import {
  describeMavenFailure,
  getLibrarySet,
  javaMin,
  librarySets,
  readMavenSettings,
  runTool,
} from "../../src/tools/index.ts";
import type { ProvisionContext } from "../index.ts";
import { notBuiltError } from "./errors.ts";
import type { Installation } from "./installation.ts";

export const mavenInBundle = "maven";

/** Maven 3.8 adds this library to the plugin that runs tests. A newer Maven would not fetch it for the class. */
const forOlderMaven = `<dependencies><dependency>
<groupId>org.codehaus.plexus</groupId><artifactId>plexus-utils</artifactId><version>1.1</version>
</dependency></dependencies>`;

/** An editor looks for the libraries of the labs' poms in Maven's repository. */
const ofLabs = Object.values(librarySets)
  .flatMap(({ declared }) => [...declared])
  .map(
    ({ group, artifact, version }) => `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId>
<version>${version}</version><scope>provided</scope></dependency>`,
  );

/** Returns true if this machine has a Maven that runs on a JDK for Storm. */
export async function canRunMaven({ runtime }: ProvisionContext): Promise<boolean> {
  const run = await runTool(runtime, "mvn", ["-B", "-v"]);
  return Number(/Java version: (\d+)/.exec(run?.output ?? "")?.[1]) >= javaMin;
}

/**
 * Returns the source file for each path in the bundle. The labs' libraries need no Maven.
 * `hasMaven`: the files for `mvn package` come along too. Throws SL-APACHE-MAVEN.
 */
export async function listMavenFiles(
  context: ProvisionContext,
  packageFolder: string,
  hasMaven: boolean,
): Promise<[string, string][]> {
  const files = hasMaven ? await buildProject(context, packageFolder) : new Map<string, string>();
  // storm-lab takes its pinned jars from that repository, too. Beside Storm, Maven has chosen other versions of some.
  for (const set of Object.values(librarySets))
    for (const [path, file] of await getLibrarySet(context.runtime, context.home, set, () => {})) files.set(path, file);
  return [...files].map(([path, file]) => [`${mavenInBundle}/${path}`, file]);
}

/** Builds the project with a repository of its own, which stays for the next export. Returns its files by path. */
async function buildProject({ runtime, home }: ProvisionContext, packageFolder: string): Promise<Map<string, string>> {
  const { fs } = runtime;
  const repository = `${home}/apache/maven-repository`;
  await using work = await createTemporaryFolder(runtime, "storm-lab-");
  const project = work.path;
  await copyFolder(fs, join(packageFolder, "labs/projects/java"), project);
  const pom = Buffer.from(await fs.readFile(`${project}/pom.xml`)).toString("utf8");
  await fs.writeFile(
    `${project}/pom.xml`,
    Buffer.from(
      pom
        .replace("</dependencies>", `${ofLabs.join("")}$&`)
        .replace("maven-surefire-plugin</artifactId>", `$&${forOlderMaven}`),
    ),
  );
  // Maven fetches what runs tests even when no test has this tag.
  const options = ["-B", "-q", "-U", "-f", project, `-Dmaven.repo.local=${repository}`, "-Dgroups=nothing"];
  // The profile's plugin tells a student with JDK 8 what to change.
  const run = await runTool(runtime, "mvn", [...options, "-Pold-jdk", "clean", "package"]);
  if (run?.code !== 0) throw notBuiltError(describeMavenFailure(run));
  // The other files say where each one came from. A Maven with another mirror would then download it again.
  const paths = (await listFiles(fs, repository)).filter((path) => /\.(jar|pom)$/.test(path));
  return new Map(paths.sort().map((path) => [path, join(repository, path)]));
}

/**
 * Adds the files that this user's Maven lacks to its repository, and returns that folder.
 * Null means that the bundle has no such files. `staged`: a folder with the bundle's files.
 */
export async function installMavenFiles(
  { runtime }: ProvisionContext,
  { fs, packageFolder }: Installation,
  staged: string,
): Promise<string | null> {
  const carried = await listFiles(fs, join(staged, mavenInBundle));
  if (carried.length === 0) return null;
  let repository = (await readMavenSettings(runtime)).localRepository;
  // Maven's options may name another folder. Maven tells it, and then finds no project in ours.
  await runTool(runtime, "mvn", ["-B", "-o", "-X", "-f", packageFolder], (line) => {
    repository = /Using local repository at (.+)$/.exec(line)?.[1] ?? repository;
  });
  for (const path of carried) {
    const target = join(repository, path);
    if ((await fs.stat(target)) !== null) continue;
    await fs.makeDirectory(dirname(target));
    await fs.writeFile(`${target}.${runtime.processes.pid}`, await fs.readFile(join(staged, mavenInBundle, path)));
    await fs.rename(`${target}.${runtime.processes.pid}`, target);
  }
  return repository;
}
