/** Compiles Java sources into a jar. The jar is kept under a checksum of all that it was made from. */
import { createHash } from "node:crypto";
import {
  type Artifact,
  type ArtifactRepository,
  apacheStormVersion,
  type Java,
  javaMin,
  readLocalJavaFacts,
} from "../../../../provision/index.ts";
import { basename, dirname } from "../../../platform/base/paths.ts";
import { type FileSystem, listFolderIfExists, replaceFile } from "../../../runtime/index.ts";
import { zipFiles } from "../../user-code/index.ts";
import type { BuildEvent, JavaContext } from "../context.ts";
import type { JarCommand } from "../jar-errors.ts";
import { requireJava } from "../jvm.ts";
import { findStormJars, installStorm, installStorm1, resolveStorm } from "../storm-home.ts";
import { compileFailedError, formatCompileError, noSourceError } from "./build-errors.ts";
import { type Compilation, type CompileOptions, compile } from "./javac.ts";
import { chooseMainClass } from "./main-class.ts";
import { buildWithMaven, resolveLibraries } from "./maven-build.ts";
import { type Project, readProject } from "./project.ts";
import { looksLikeStorm1 } from "./source-file.ts";

export interface BuildOptions {
  /** The command that hints name. */
  readonly command: JarCommand;
  /** A file `.java` or a folder, as the user has written it. */
  readonly path: string;
  /** The program's arguments. The first may name the main class. */
  readonly argv: readonly string[];
  /** Apache Storm's folder, archive or version. Absent or empty: storm-lab's default. */
  readonly stormHome?: string | undefined;
  /** Further jars for the compiler, as absolute paths. Default: none. */
  readonly jars?: readonly string[];
  /** Further Maven artifacts for the compiler. Default: none. */
  readonly artifacts?: readonly Artifact[];
  /** Further repositories for `artifacts`. Default: none. */
  readonly repositories?: readonly ArtifactRepository[];
}

export interface JavaBuild {
  /** An absolute path. */
  readonly jar: string;
  /** The libraries that the pom names besides Storm, as absolute paths. The program needs them on its class path. */
  readonly jars: readonly string[];
  readonly mainClass: string;
  /** `argv` without the name of the class. */
  readonly args: readonly string[];
}

/** Later errors mostly follow from the first ones. */
const errorsShown = 5;
/** The cache keeps so many jars. */
const buildsKept = 30;

/**
 * Only Maven writes into the user's folder, and only for a pom that needs it. Throws SL-FILE-MISSING, SL-JAR-CLASS, SL-JAVA-COMPILE,
 * SL-JAR-ARTIFACTS, SL-APACHE-JAVA, SL-APACHE-MAVEN and SL-APACHE-HOME.
 */
export async function buildJavaSources(context: JavaContext<BuildEvent>, options: BuildOptions): Promise<JavaBuild> {
  const { runtime, labHome } = context;
  const { command, path, argv } = options;
  const software = resolveStorm(labHome, options.stormHome || apacheStormVersion);
  const [project, facts] = await Promise.all([readProject(runtime.fs, path), readLocalJavaFacts(runtime, [software])]);
  const { pom, sources } = project;
  if (sources.length === 0) throw noSourceError(path);
  // Without any `main`, nothing needs to be downloaded or compiled.
  if (!sources.some(({ code }) => /\bmain\s*\(/.test(code))) chooseMainClass(command, path, argv, project);
  const java = await requireJava(runtime, facts);
  if (pom?.needsMaven === true) {
    const { source, mainClass, args } = chooseMainClass(command, path, argv, project);
    return { jar: await buildWithMaven(context, project, { source, mainClass }, java), jars: [], mainClass, args };
  }
  // Many poms name JUnit without the scope `test`.
  const isUsed = ({ group }: Artifact) => group !== "junit" || sources.some(({ code }) => /\bjunit\./.test(code));
  const jars = await resolveLibraries(context, pom?.dependencies.filter(isUsed) ?? [], pom?.repositories ?? []);
  const forCompiler = [...(pom?.provided.filter(isUsed) ?? []), ...(options.artifacts ?? [])];
  const repositories = [...(pom?.repositories ?? []), ...(options.repositories ?? [])];
  const libraries = [...jars, ...(options.jars ?? []), ...(await resolveLibraries(context, forCompiler, repositories))];
  const { home } = await installStorm(context, software);
  // A missing brace may hide `main`, so javac speaks first.
  const jar = await buildJar(context, project, { java, storm: await findStormJars(runtime.fs, home), libraries });
  const { mainClass, args } = chooseMainClass(command, path, argv, project);
  return { jar, jars, mainClass, args };
}

interface Tools {
  readonly java: Java;
  /** The jars of the Storm that will run the program. */
  readonly storm: readonly string[];
  readonly libraries: readonly string[];
}

async function buildJar(context: JavaContext<BuildEvent>, project: Project, tools: Tools): Promise<string> {
  const { fs, random } = context.runtime;
  const { sources, resources, pom } = project;
  const files = new Map<string, Uint8Array>();
  for (const [name, path] of resources) files.set(name, await fs.readFile(path));
  const libraryStats = await Promise.all(tools.libraries.map((path) => fs.stat(path)));
  const texts = sources.map(({ name, text }) => [name, text]);
  const sizes = [...files].map(([name, bytes]) => [name, bytes.length]);
  const hash = createHash("sha256").update(JSON.stringify([tools, libraryStats, pom, texts, sizes]));
  for (const bytes of files.values()) hash.update(bytes);
  const builds = `${context.labHome}/java/builds`;
  const jar = `${builds}/${hash.digest("hex").slice(0, 16)}/${basename(project.folder) || "app"}.jar`;
  if ((await fs.stat(jar)) !== null) return jar;
  const { classes, errors } = await compileForAnyStorm(context, project, tools);
  for (const line of errors.slice(0, errorsShown).flatMap((error) => formatCompileError(project.folder, error)))
    context.onEvent({ type: "output", stream: "stderr", line });
  if (errors.length > 0) throw compileFailedError(project.folder, errors);
  await removeOldBuilds(fs, builds);
  await fs.makeDirectory(dirname(jar));
  await replaceFile(fs, jar, await zipFiles(new Map([...files, ...classes])), `.${random.uint32()}`);
  return jar;
}

/** Tries the likelier Storm first. If both fail, the one with fewer errors is taken to be the one that was meant. */
async function compileForAnyStorm(
  context: JavaContext<BuildEvent>,
  { sources, pom }: Project,
  tools: Tools,
): Promise<Compilation> {
  const { java, storm, libraries } = tools;
  // Nodes may have an older Java than this machine.
  const release = Math.min(java.version, Math.max(javaMin, pom?.release ?? 0));
  const compileWith = async (isStorm1: boolean) => {
    const classPath = isStorm1 ? await listStorm1Jars(context, storm) : storm;
    const options: CompileOptions = { java, sources, release, classPath: [...classPath, ...libraries] };
    return compile(context, options);
  };
  const isStorm1 = pom?.stormVersion?.startsWith("1.") === true || sources.some(looksLikeStorm1);
  const first = await compileWith(isStorm1);
  if (!first.errors.some(({ message }) => dependsOnStorm.test(message))) return first;
  // Without a network, the user's own error is the better one.
  const second = await compileWith(!isStorm1).catch(() => first);
  return second.errors.length < first.errors.length ? second : first;
}

/** No other Storm mends an error of syntax, or a package that is not Storm's. */
const dependsOnStorm =
  /^(?!.* expected$|illegal |unclosed |reached end of file|not a statement|package (?!org\.apache\.storm))/;

/** The other libraries are those that the program finds when it runs. */
async function listStorm1Jars(context: JavaContext<BuildEvent>, storm: readonly string[]): Promise<string[]> {
  const core = await installStorm1(context);
  return [core, ...storm.filter((path) => !/\/storm-[^/]*$/.test(path))];
}

async function removeOldBuilds(fs: FileSystem, builds: string): Promise<void> {
  const paths = (await listFolderIfExists(fs, builds)).map((name) => `${builds}/${name}`);
  const dated = await Promise.all(
    paths.map(async (path) => ({ path, modifiedMs: (await fs.stat(path))?.modifiedMs ?? 0 })),
  );
  for (const { path } of dated.sort((a, b) => b.modifiedMs - a.modifiedMs).slice(buildsKept)) await fs.remove(path);
}
