/** Uses Maven where a pom needs it: for its libraries, or for the whole build. */
import { createHash } from "node:crypto";
import {
  type Artifact,
  type ArtifactRepository,
  getArtifacts,
  type Java,
  runTool,
} from "../../../../provision/index.ts";
import { dirname, join } from "../../../platform/base/paths.ts";
import { type FileSystem, listFolderIfExists, readTextIfExists, replaceFile } from "../../../runtime/index.ts";
import type { BuildEvent, JavaContext } from "../context.ts";
import { listJarClasses } from "../jar-classes.ts";
import { mavenBuildError } from "./build-errors.ts";
import { listInputs, type Project } from "./project.ts";
import type { SourceFile } from "./source-file.ts";
import { findNewer } from "./stale-jar.ts";

/** Returns the files of the artifacts and of all that they need. Maven is asked once for each list. Throws SL-JAR-ARTIFACTS. */
export async function resolveLibraries(
  { runtime, labHome, onEvent }: JavaContext<BuildEvent>,
  artifacts: readonly Artifact[],
  repositories: readonly ArtifactRepository[],
): Promise<string[]> {
  if (artifacts.length === 0) return [];
  const { fs, random } = runtime;
  const key = createHash("sha256")
    .update(JSON.stringify([artifacts, repositories]))
    .digest("hex")
    .slice(0, 16);
  const list = `${labHome}/java/libraries/${key}.txt`;
  const known = (await readTextIfExists(fs, list))?.split("\n");
  if (known !== undefined && !(await Promise.all(known.map((path) => fs.stat(path)))).includes(null)) return known;
  onEvent({ type: "artifactsDownloadStarted", artifacts });
  const files = Object.values(await getArtifacts(runtime, artifacts, repositories)).filter((path) =>
    path.endsWith(".jar"),
  );
  await fs.makeDirectory(dirname(list));
  await replaceFile(fs, list, Buffer.from(files.join("\n")), `.${random.uint32()}`);
  return files;
}

/** Runs `mvn package` without tests, unless the jar is newer than the sources. Returns the jar. Throws SL-JAVA-COMPILE. */
export async function buildWithMaven(
  { runtime, onEvent }: JavaContext<BuildEvent>,
  project: Project,
  main: { readonly source: SourceFile; readonly mainClass: string },
  java: Java,
): Promise<string> {
  const { fs } = runtime;
  const { folder } = project;
  const target = join(await findModule(fs, main.source.path, folder), "target");
  const old = await findJar(fs, target, main.mainClass);
  if (old !== null && (await findNewer(fs, await listInputs(fs, project), old)) === null) return old;
  onEvent({ type: "mavenBuildStarted", folder });
  let firstError: string | undefined;
  const args = ["-B", "-q", "-f", folder, "-DskipTests", "-Dmaven.jar.forceCreation=true", "package"];
  const onLine = (line: string) => {
    if (/\[ERROR\] (?!COMPILATION ERROR)/.test(line)) firstError ??= line;
  };
  const run = await runTool(runtime, "mvn", args, onLine, { JAVA_HOME: java.home });
  const jar = run?.code === 0 ? await findJar(fs, target, main.mainClass) : null;
  if (jar === null) throw mavenBuildError(folder, run, firstError);
  return jar;
}

/** Returns the nearest folder above the source that has a pom. */
async function findModule(fs: FileSystem, source: string, root: string): Promise<string> {
  let folder = dirname(source);
  while (folder.length > root.length && (await fs.stat(join(folder, "pom.xml"))) === null) folder = dirname(folder);
  return folder;
}

/** A build may leave a jar with the libraries and one without. The one that it has written last is the complete one. */
async function findJar(fs: FileSystem, target: string, mainClass: string): Promise<string | null> {
  const names = (await listFolderIfExists(fs, target)).filter((name) => /^(?!original-).*\.jar$/.test(name));
  const jars = await Promise.all(
    names.map(async (name) => ({ path: join(target, name), stat: await fs.stat(join(target, name)) })),
  );
  for (const { path } of jars.sort((a, b) => (b.stat?.modifiedMs ?? 0) - (a.stat?.modifiedMs ?? 0)))
    if ((await listJarClasses(fs, path).catch(() => null))?.has(mainClass) === true) return path;
  return null;
}
