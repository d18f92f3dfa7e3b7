/** Compiles Java sources into a jar, which is cached under a checksum of all its inputs. */

import { createHash } from "node:crypto";
import { StormLabError, toErrorData } from "../../platform/base/index.ts";
import { basename, dirname, resolve } from "../../platform/base/paths.ts";
import { zip } from "../../platform/base/zip.ts";
import { type FileSystem, listFolderIfExists, replaceFile } from "../../runtime/index.ts";
import {
  type Artifact,
  type ArtifactRepository,
  apacheStormVersion,
  buildPom,
  javaMin,
  readLocalJavaFacts,
  requireJava,
  resolveCourseLibraries,
} from "../../software/index.ts";
import { builtForFile, compiledMark, java8Mark } from "../bridge/built-for.ts";
import type { BuildEvent, JavaContext } from "../context.ts";
import { isBuiltForJava8 } from "../java-8/locale-data.ts";
import { findStormJars, installStorm, resolveStorm } from "../storm-home.ts";
import {
  compileFailedError,
  describeMissingPackages,
  formatCompileErrors,
  isMissingCode,
  listMissingPackages,
  mainClassError,
} from "./build-errors.ts";
import { takeBuildTurn } from "./build-turn.ts";
import { compileForAnyStorm, type Tools } from "./compile-for-storm.ts";
import { hasOutdatedCode } from "./generator-inputs.ts";
import type { CompileError } from "./javac.ts";
import { findLibraries } from "./libraries.ts";
import { buildWithMaven } from "./maven-build.ts";
import { adviseMissingPackages } from "./missing-libraries.ts";
import { findProgram, getWorkingFolder, type ProgramFiles, readProgramFiles } from "./program.ts";
import type { ProgramName } from "./program-name.ts";
import { listMissingJars } from "./project.ts";
import { noLibraries, resolveArtifacts } from "./resolve-artifacts.ts";
import { readResource } from "./resource-filter.ts";
import { SourceTree } from "./source-tree.ts";

export interface BuildOptions extends ProgramName {
  /** Apache Storm's folder, archive or version. Absent or empty: storm-lab's default. */
  readonly stormHome?: string | undefined;
  /** Additional jars for the compiler, as absolute paths. Default: none. */
  readonly jars?: readonly string[];
  /** Additional Maven artifacts for the compiler. Default: none. */
  readonly artifacts?: readonly Artifact[];
  /** Additional repositories for `artifacts`. Default: none. */
  readonly repositories?: readonly ArtifactRepository[];
}

export interface JavaBuild {
  /** The absolute path of the built jar. */
  readonly jar: string;
  /** The libraries besides Storm, as absolute paths. The program needs them on its class path. */
  readonly jars: readonly string[];
  readonly mainClass: string;
  /** `argv` without the name of the class. */
  readonly args: readonly string[];
  /** The absolute path of the program's working directory, or null for the current directory. */
  readonly workingFolder: string | null;
}

/** The number of jars to keep in the cache. */
const buildsKept = 30;

/**
 * Compiles only what the main class needs. Only Maven writes into the user's folder, and only for a pom that
 * generates code. Throws SL-FILE-MISSING, SL-JAR-CLASS, SL-JAVA-COMPILE, SL-JAR-ARTIFACTS, SL-APACHE-JAVA,
 * SL-APACHE-MAVEN and SL-APACHE-HOME.
 */
export async function buildJavaSources(context: JavaContext<BuildEvent>, options: BuildOptions): Promise<JavaBuild> {
  const { runtime, labHome } = context;
  const tree = new SourceTree(runtime.fs);
  const software = resolveStorm(labHome, options.stormHome || apacheStormVersion);
  const [main, facts] = await Promise.all([
    findProgram(tree, options, (commands) => printLines(context, commands)),
    readLocalJavaFacts(runtime, [software]),
  ]);
  const { source, mainClass, given } = main;
  const files = await readProgramFiles(tree, source, given);
  const [project] = files.projects;
  const java = await requireJava(runtime, facts);
  const libraries = await findLibraries(context, files);
  const { artifacts = [] } = options;
  const request = { artifacts, poms: [buildPom(artifacts, options.repositories)], excluded: [] };
  const ofOptions = artifacts.length === 0 ? noLibraries : await resolveArtifacts(context, request);
  if (ofOptions.failure !== null) throw ofOptions.failure;
  const storm = await findStormJars(runtime.fs, (await installStorm(context, software)).home);
  const tools = { java, storm, libraries: [...libraries.jars, ...(options.jars ?? []), ...ofOptions.jars] };
  const workingFolder = getWorkingFolder(project);
  const args = await Promise.all(main.args.map((arg) => resolvePathArg(runtime.fs, arg, workingFolder)));
  const built = await buildJar(context, files, tools);
  if (typeof built === "string" && mainClass === "") throw mainClassError(options.path, false, []);
  if (typeof built !== "string" && !(project.build.generatesCode && built.some(isMissingCode)))
    throw await reportErrors(context, tree, files, built, libraries.failure);
  const isCurrent = typeof built === "string" && !(await hasOutdatedCode(tree, project, files.sources));
  // Java 23 and later no longer run the annotation processors that an old pom only lists as dependencies.
  const mavenJava = ((project.build.release ?? 0) <= javaMin ? facts.olderJava : undefined) ?? java;
  const jar = isCurrent ? built : await buildWithMaven(context, project, mainClass, mavenJava);
  await libraries.remember();
  return { jar, jars: libraries.jars, mainClass, args, workingFolder };
}

/** Prints what explains a failed compilation, and returns its error. `failure` says why a library is missing. */
async function reportErrors(
  context: JavaContext<BuildEvent>,
  tree: SourceTree,
  { projects: [project], sources }: ProgramFiles,
  errors: readonly CompileError[],
  failure: StormLabError | null,
): Promise<StormLabError> {
  const { folder, build, buildFiles } = project;
  const missing = listMissingPackages(errors);
  const buildFile = buildFiles[0] === undefined ? null : basename(buildFiles[0]);
  const missingJars = await listMissingJars(tree, project);
  const advice = adviseMissingPackages(missing, { build, buildFile, missingJars, sources });
  // Maven may have been asked only for what an old Storm brings along.
  const hasDeclared = failure?.code !== "SL-DOWNLOAD" && resolveCourseLibraries(build.dependencies).others.length === 0;
  if (failure !== null && missing.length > 0 && !(hasDeclared && advice !== undefined)) {
    // The code may be correct, so the compiler's errors would only mislead.
    context.onEvent({ type: "jarWarning", text: describeMissingPackages(missing) });
    return new StormLabError({
      ...toErrorData(failure),
      details: { ...failure.details, packages: missing.join(", ") },
    });
  }
  printLines(context, [...formatCompileErrors(folder, errors), ...(advice?.lines ?? [])]);
  return compileFailedError(folder, errors, advice?.hint);
}

function printLines({ onEvent }: JavaContext<BuildEvent>, lines: readonly string[]): void {
  for (const line of lines) onEvent({ type: "output", stream: "stderr", line });
}

/** Returns the jar, or the compiler's errors. */
async function buildJar(
  context: JavaContext<BuildEvent>,
  program: ProgramFiles,
  tools: Tools,
): Promise<string | readonly CompileError[]> {
  const { fs, random } = context.runtime;
  const { sources, resources, projects } = program;
  const [{ folder, build }] = projects;
  const files = new Map<string, Uint8Array>([[compiledMark, new Uint8Array()]]);
  if (isBuiltForJava8(build.release, build.stormVersion)) files.set(java8Mark, new Uint8Array());
  for (const [name, path] of resources) files.set(name, await readResource(fs, projects, path));
  const libraryStats = await Promise.all(tools.libraries.map((path) => fs.stat(path)));
  const texts = sources.map(({ name, text }) => [name, text]);
  const sizes = [...files].map(([name, bytes]) => [name, bytes.length]);
  const hash = createHash("sha256").update(JSON.stringify([tools, libraryStats, build, texts, sizes]));
  for (const bytes of files.values()) hash.update(bytes);
  const builds = `${context.labHome}/java/builds`;
  const id = hash.digest("hex").slice(0, 16);
  const jar = `${builds}/${id}/${basename(folder) || "app"}.jar`;
  if ((await fs.stat(jar)) !== null) return jar;
  await using _turn = await takeBuildTurn(context.runtime, `${context.labHome}/java/building-${id}`);
  if ((await fs.stat(jar)) !== null) return jar;
  const { classes, errors, builtFor } = await compileForAnyStorm(context, sources, build, tools);
  if (errors.length > 0) return errors;
  if (builtFor !== null) files.set(builtForFile, Buffer.from(builtFor));
  await removeOldBuilds(fs, builds);
  await fs.makeDirectory(dirname(jar));
  await replaceFile(fs, jar, zip(addFolders(new Map([...files, ...classes]))), `.${random.uint32()}`);
  return jar;
}

/** Adds directory entries, which libraries such as Spring and MyBatis need to scan a package. */
function addFolders(files: ReadonlyMap<string, Uint8Array>): Map<string, Uint8Array> {
  const folders = [...files.keys()].flatMap((path) =>
    [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1)),
  );
  return new Map([...folders.map((folder) => [folder, new Uint8Array()] as const), ...files]);
}

/**
 * Keeps a path argument valid when the program runs in its project's folder instead of the shell's. A plain word is
 * left alone, because it may be a topology name.
 */
async function resolvePathArg(fs: FileSystem, arg: string, workingFolder: string | null): Promise<string> {
  if (workingFolder === null || workingFolder === resolve(".")) return arg;
  // Best effort: the argument may not be a valid path.
  const kind = (await fs.stat(resolve(arg)).catch(() => null))?.kind;
  const isPath = kind !== undefined && /[./\\]/.test(arg);
  return isPath ? resolve(arg) : arg;
}

async function removeOldBuilds(fs: FileSystem, builds: string): Promise<void> {
  const paths = (await listFolderIfExists(fs, builds)).map((name) => `${builds}/${name}`);
  const dated = await Promise.all(
    paths.map(async (path) => ({ path, modifiedMs: (await fs.stat(path))?.modifiedMs ?? 0 })),
  );
  for (const { path } of dated.sort((a, b) => b.modifiedMs - a.modifiedMs).slice(buildsKept)) await fs.remove(path);
}
