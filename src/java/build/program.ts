/** Finds the programs in a Java source file or folder, and the files that one of them needs. */

import { decodeDamagedText } from "../../platform/base/index.ts";
import { dirname, join, relative, resolve } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";
import { isBuiltForJava8 } from "../java-8/locale-data.ts";
import { noSourceError } from "./build-errors.ts";
import { findFluxProgram } from "./flux-project.ts";
import { listGeneratorInputs } from "./generator-inputs.ts";
import { chooseMainClass, listChoices, type MainClass, type ProgramChoice, type Programs } from "./main-class.ts";
import { collectNeeded } from "./needed-sources.ts";
import { explainOtherProject, jvmBuildFiles } from "./other-projects.ts";
import { readPomProperty } from "./pom.ts";
import type { ProgramName } from "./program-name.ts";
import { findProject, listOwnJars, listResources, type Project } from "./project.ts";
import { hasStorm1Signatures, looksLikeStorm1, type SourceFile } from "./source-file.ts";
import { isSourcePath, SourceTree } from "./source-tree.ts";

/** The files that a program needs. All paths are absolute. */
export interface ProgramFiles {
  /** The project of the main class, and then the others whose sources it needs. */
  readonly projects: readonly [Project, ...Project[]];
  /** The sources to compile, starting with the main class's source. */
  readonly sources: readonly SourceFile[];
  /** Maps each resource's path in the jar to its path on disk. */
  readonly resources: ReadonlyMap<string, string>;
  /** The library jars stored in the projects. */
  readonly jars: readonly string[];
}

/** Configuration files from which frameworks read class names. */
const settingsFile = /\.(properties|ya?ml|xml|factories)$|^META-INF\/services\//;

/** Returns true for a `.java` file, and for a folder with Java sources or with the build file of a JVM project. */
export async function isJavaSource(fs: FileSystem, path: string): Promise<boolean> {
  if (path.endsWith(".java")) return true;
  if ((await fs.stat(path))?.kind !== "directory") return false;
  for (const name of jvmBuildFiles) if ((await fs.stat(join(path, name))) !== null) return true;
  return (await new SourceTree(fs).listBelow(resolve(path))).some(isSourcePath);
}

/**
 * Returns the absolute paths of all files that a build may read: sources, resources, schemas and build files.
 * An edit may change the list.
 */
export async function listJavaSources(fs: FileSystem, path: string): Promise<string[]> {
  const tree = new SourceTree(fs);
  const { sources, given } = await readNamed(tree, path);
  const [first] = sources;
  const all = given === null && first !== undefined ? (await readProgramFiles(tree, first, null)).sources : sources;
  const projects = await findProjects(tree, all, given);
  const resources = await Promise.all(projects.map(async (each) => [...(await listResources(tree, each)).values()]));
  const schemas = await Promise.all(projects.map((each) => listGeneratorInputs(tree, each)));
  return [
    ...new Set([
      ...all.map((source) => source.path),
      ...projects.flatMap((each) => each.buildFiles),
      ...resources.flat(),
      ...schemas.flat(),
    ]),
  ];
}

/** Returns the programs that the user must choose from, or an empty list if the program is unambiguous. */
export async function listProgramChoices(fs: FileSystem, name: ProgramName): Promise<ProgramChoice[]> {
  return listChoices(name, await readPrograms(new SourceTree(fs), name.path));
}

/**
 * Predicts what a JVM that starts before the build must know. `workingFolder` is null for the current directory.
 * Returns null on an error that the build will report.
 */
export async function predictLaunch(
  fs: FileSystem,
  name: ProgramName,
): Promise<{ readonly workingFolder: string | null; readonly isForJava8: boolean } | null> {
  const tree = new SourceTree(fs);
  const found = await findProgram(tree, name).catch(() => null);
  if (found === null) return null;
  const project = await findProject(tree, found.source.path, found.given);
  const { release, stormVersion } = project.build;
  // Best effort: the build reads these files again.
  const files =
    stormVersion === null ? await readProgramFiles(tree, found.source, found.given).catch(() => null) : null;
  const looksOld = (source: SourceFile) =>
    looksLikeStorm1(source) || hasStorm1Signatures(source) || source.code.includes("backtype.storm");
  return {
    workingFolder: getWorkingFolder(project),
    isForJava8: isBuiltForJava8(release, stormVersion) || files?.sources.some(looksOld) === true,
  };
}

/** Returns the project's folder, so that relative paths resolve as in an IDE, or null for a standalone file. */
export function getWorkingFolder({ folder, isLoose }: Project): string | null {
  return isLoose ? null : folder;
}

/** Finds a program's files. `given`: the user's folder, or null for a file. Throws SL-FILE-MISSING and SL-JAR-CLASS. */
export async function findProgram(
  tree: SourceTree,
  name: ProgramName,
  onLongList: (commands: readonly string[]) => void = () => {},
): Promise<MainClass & { readonly given: string | null }> {
  const programs = await readPrograms(tree, name.path);
  const { sources, given } = programs;
  const flux = await findFluxProgram(tree, name, programs, onLongList);
  if (flux !== null) return { ...flux, given };
  if (given !== null && sources.every(({ mainClasses }) => mainClasses.length === 0)) {
    const files = (await tree.listBelow(given)).map((path) => relative(given, path));
    const error = explainOtherProject(name.command, name.path, files);
    if (error !== null) throw error;
  }
  if (sources.length === 0) throw noSourceError(name.path);
  return { ...chooseMainClass(name, programs, onLongList), given };
}

export async function readProgramFiles(
  tree: SourceTree,
  main: SourceFile,
  given: string | null,
): Promise<ProgramFiles> {
  const project = await findProject(tree, main.path, given);
  const repository = given !== null && given.length < project.root.length ? given : project.root;
  const scope = project.isLoose ? { project: null, repository: null } : { project: project.folder, repository };
  const others: Project[] = [];
  // Repeat until nothing is added, because each added project's settings and beans may need more sources.
  while (true) {
    const lists = await Promise.all([...others, project].map((each) => listResources(tree, each)));
    const resources = new Map(lists.flatMap((each) => [...each]));
    const projects = [project, ...others] as const;
    const folders = project.isLoose ? [] : projects.map(({ folder }) => folder);
    const settings = await readSettings(tree.fs, resources);
    const sources = await collectNeeded(tree, main, { settings, folders }, scope);
    const found = project.isLoose ? [] : await findProjects(tree, sources, repository);
    const added = [...found, ...(await findModules(tree, projects))].find(
      ({ folder, buildFiles }) => !folders.includes(folder) && buildFiles.length > 0,
    );
    if (added === undefined) {
      const jars = await Promise.all(projects.map((each) => listOwnJars(tree, each)));
      return { projects, sources, resources, jars: jars.flat() };
    }
    others.push(added);
  }
}

/** Returns the sibling modules that these projects depend on, even if they contain only beans or settings. */
async function findModules(tree: SourceTree, projects: ProgramFiles["projects"]): Promise<Project[]> {
  const [{ folder, root, build }] = projects;
  // Compare group ids too, because a module may be named after the library that it demonstrates, such as storm-kafka.
  const ownGroup = readPomProperty(build.poms, "project.groupId");
  const declared = projects.flatMap((each) => each.build.dependencies).filter(({ group }) => group === ownGroup);
  if (root === folder || declared.length === 0) return [];
  const poms = (await tree.listBelow(root)).filter((path) =>
    declared.some(({ artifact }) => path.endsWith(`/${artifact}/pom.xml`)),
  );
  return Promise.all(poms.map((path) => findProject(tree, path, root)));
}

async function readNamed(tree: SourceTree, path: string): Promise<Pick<Programs, "sources" | "given">> {
  const absolute = resolve(path);
  const kind = (await tree.fs.stat(absolute))?.kind;
  if (kind === "directory") return { sources: await tree.readBelow(absolute), given: absolute };
  return { sources: kind === undefined ? [] : [await tree.read(absolute)], given: null };
}

async function readPrograms(tree: SourceTree, path: string): Promise<Programs> {
  const { sources, given } = await readNamed(tree, path);
  const mains = sources.filter(({ mainClasses }) => mainClasses.length > 0);
  const projects = await findProjects(tree, mains, given);
  const usual = projects.length === 1 ? (projects[0]?.build.mainClass ?? null) : null;
  const [file] = given === null && mains.length === 0 ? sources : [];
  return { sources, given, usual, neighbours: file === undefined ? [] : await readNeighbours(tree, file) };
}

/** Reads the sources near a file without `main`, such as a bolt, so that their programs can be suggested. */
async function readNeighbours(tree: SourceTree, { path }: SourceFile): Promise<SourceFile[]> {
  const { folder, isLoose } = await findProject(tree, path, null);
  return isLoose ? tree.readFolder(folder) : tree.readBelow(folder);
}

async function findProjects(
  tree: SourceTree,
  sources: readonly SourceFile[],
  given: string | null,
): Promise<Project[]> {
  const projects = new Map<string, Project>();
  for (const path of new Map(sources.map((source) => [dirname(source.path), source.path])).values()) {
    const project = await findProject(tree, path, given);
    if (!projects.has(project.folder)) projects.set(project.folder, project);
  }
  return [...projects.values()];
}

async function readSettings(fs: FileSystem, resources: ReadonlyMap<string, string>): Promise<string[]> {
  const texts: string[] = [];
  for (const [name, path] of resources)
    if (settingsFile.test(name)) texts.push(decodeDamagedText(await fs.readFile(path)));
  return texts;
}
