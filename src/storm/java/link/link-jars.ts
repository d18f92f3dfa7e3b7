/**
 * Makes a program's jars fit the Storm that will run them, or says why they cannot. A jar that needs a change gets a temporary copy, which
 * the program runs and uploads. So workers need nothing further, on either engine. See docs/decisions/075-old-jars-are-bridged.md.
 */
import { basename } from "../../../platform/base/paths.ts";
import type { FileSystem } from "../../../runtime/index.ts";
import type { JarWarningEvent, JavaContext } from "../context.ts";
import { findStormJars } from "../storm-home.ts";
import { loadBridge, redirectCalls } from "./bridge.ts";
import { readBuiltFor } from "./built-for.ts";
import { type ClassFile, parseClass } from "./class-file.ts";
import { ClassPath } from "./class-path.ts";
import { JarFile } from "./jar-file.ts";
import { formatBundledStormWarning, formatLinkWarning, linkCheckVariable, linkError } from "./link-errors.ts";
import { findLinkProblems, type LinkProblem } from "./link-problems.ts";
import { findChange } from "./storm-changes.ts";

export interface LinkOptions {
  /** The program's jar, and then further ones. */
  readonly jars: readonly string[];
  /** Jars that the program uses as they are. Default: none. */
  readonly artifacts?: readonly string[];
  readonly mainClass: string;
  /** The folder that contains Storm's `lib`. */
  readonly stormHome: string;
  readonly stormVersion: string;
}

/** Disposing removes the copies. */
export interface LinkedJars extends AsyncDisposable {
  /** What Java gets in place of `jars`, in the same order. */
  readonly paths: readonly string[];
}

/** The new content of files by name; null leaves one out. */
type Changes = Map<string, Buffer | null>;

/** Storm refuses a second defaults.yaml. The rest belongs to the logging and the serializer, of which an old Storm brings old versions. */
const bundledWithStorm = [
  /^(defaults\.yaml|log4j2\.xml|storm-\w+-version-info\.properties|META-INF\/log4j-provider\.properties)$/,
  /^(META-INF\/(versions\/\d+\/)?)?(org\/apache\/logging|org\/slf4j|com\/esotericsoftware\/(kryo|minlog|reflectasm))\//,
  /^META-INF\/services\/(org\.apache\.logging|org\.slf4j)\./,
];
/** A signature does not hold for a changed jar. */
export const signature = /^META-INF\/[^/]+\.(SF|RSA|DSA|EC)$/;
/** Storm's jar of shaded libraries has 40 MB, and few programs need it. It has Thrift, too, whose classes the generated ones extend. */
const shadedUse = /storm\/(shade|thrift|generated\/(?!StormTopology|\w+Exception))/;
/** These classes never call Storm. */
const unrelatedClass = /^(META-INF|org\/apache\/storm\/shade|backtype\/storm|clojure)\//;

/** Warns about libraries that may fail, and about a Storm in the jar. Throws SL-JAR-LINK if the program's own code does not link. */
export async function linkJars(context: JavaContext<JarWarningEvent>, options: LinkOptions): Promise<LinkedJars> {
  const { runtime, onEvent } = context;
  const { fs, processes } = runtime;
  const open = (paths: readonly string[]) => Promise.all(paths.map((path) => JarFile.open(fs, path)));
  const [storm, jars, artifacts] = await Promise.all([
    openStormJars(fs, options.stormHome, /^storm-(?!shaded).*\.jar$/),
    open(options.jars),
    open((options.artifacts ?? []).filter((path) => path.endsWith(".jar"))),
  ]);
  const [first] = jars;
  // Java itself says what is wrong with such a Storm.
  if (first === undefined || !storm.some(hasStorm))
    return { paths: options.jars, [Symbol.asyncDispose]: async () => {} };
  const programs = jars.map((jar) => ({ jar, classes: readStormUsers(jar, storm) }));
  const needsShaded =
    jars.some(hasStorm) ||
    programs.some(({ classes }) => classes.some(({ bytes }) => shadedUse.test(bytes.toString("latin1"))));
  if (needsShaded) storm.push(...(await openStormJars(fs, options.stormHome, /^storm-shaded.*\.jar$/)));
  const classPath = new ClassPath(storm, [...jars, ...artifacts]);
  const bridge = loadBridge();
  for (const file of bridge) classPath.define(file);
  const adapted = programs.map(({ jar, classes }) => ({ jar, ...adaptJar(jar, classes, classPath, bridge) }));
  const mainClass = options.mainClass.replaceAll(".", "/");
  const problems = findLinkProblems(
    classPath,
    adapted.flatMap(({ files }) => files),
    mainClass,
  );
  const facts = { jar: first.path, builtFor: readBuiltFor(first), stormVersion: options.stormVersion };
  const refused = problems.filter((problem) => isCertain(problem, mainClass));
  if (refused.length > 0 && processes.environment[linkCheckVariable] !== "warn") throw linkError(facts, refused);
  if (problems.length > 0) onEvent({ type: "jarWarning", text: formatLinkWarning(facts, problems) });
  for (const { path } of jars.filter(hasStorm))
    onEvent({ type: "jarWarning", text: formatBundledStormWarning({ ...facts, jar: path }) });
  return writeCopies(context, adapted);
}

/** A program for the cluster often has a branch with a LocalCluster, so the jars of the daemons always count. */
export async function openStormJars(fs: FileSystem, home: string, names: RegExp): Promise<JarFile[]> {
  const paths = (await findStormJars(fs, home)).filter((path) => names.test(basename(path)));
  const jars = paths.map((path) => JarFile.open(fs, path).catch(() => null));
  return (await Promise.all(jars)).filter((jar) => jar !== null);
}

function hasStorm(jar: JarFile): boolean {
  return jar.has("org/apache/storm/Config.class");
}

/** Returns the jar's classes that may name Storm. */
function readStormUsers(jar: JarFile, storm: readonly JarFile[]): ClassFile[] {
  return [...jar.names].flatMap((name) => {
    if (!name.endsWith(".class") || unrelatedClass.test(name) || storm.some((each) => each.has(name))) return [];
    const bytes = jar.read(name);
    const file = bytes?.includes("storm/") ? parseClass(bytes) : null;
    return file !== null && name === `${file.name}.class` ? [file] : [];
  });
}

/** `files` are the `classes` after the changes. */
function adaptJar(jar: JarFile, classes: readonly ClassFile[], classPath: ClassPath, bridge: readonly ClassFile[]) {
  const changes: Changes = new Map();
  const files: ClassFile[] = [];
  for (const file of classes.filter(({ name }) => !classPath.isInStorm(name))) {
    const redirected = redirectCalls(file, classPath);
    if (redirected !== null) changes.set(`${file.name}.class`, redirected.bytes);
    classPath.define(redirected ?? file);
    files.push(redirected ?? file);
  }
  for (const file of changes.size > 0 ? bridge : []) {
    changes.set(`${file.name}.class`, file.bytes);
    files.push(file);
  }
  for (const name of hasStorm(jar) ? jar.names : [])
    if (classPath.isInStorm(name.replace(/\.class$/, "")) || bundledWithStorm.some((pattern) => pattern.test(name)))
      changes.set(name, null);
  for (const name of changes.size > 0 ? jar.names : []) if (signature.test(name)) changes.set(name, null);
  return { changes, files };
}

/** Libraries have many branches that a program never takes, and Storm calls many methods of its interfaces only in special cases. */
function isCertain(problem: LinkProblem, mainClass: string): boolean {
  const { className, kind } = problem;
  return !isLibrary(className, mainClass) && (kind !== "unimplemented" || findChange(problem) !== undefined);
}

/** A library is a package such as `org/example` that the main class is not in. Both names have slashes. */
export function isLibrary(className: string, mainClass: string): boolean {
  const getGroup = (name: string) =>
    /^(org\/apache\/storm\/\w+|org\/apache\/\w+|(com|org|net|io|storm)\/\w+)\//.exec(name)?.[1];
  return className.startsWith("StormLabBridge") || ![undefined, getGroup(mainClass)].includes(getGroup(className));
}

async function writeCopies(
  { runtime: { fs, random } }: JavaContext<JarWarningEvent>,
  adapted: readonly { readonly jar: JarFile; readonly changes: Changes }[],
): Promise<LinkedJars> {
  const folder = `${fs.temporaryDirectory}/storm-lab-jars-${random.uint32().toString(16)}`;
  const paths: string[] = [];
  try {
    for (const [index, { jar, changes }] of adapted.entries()) {
      paths.push(changes.size === 0 ? jar.path : `${folder}/${index}/${basename(jar.path)}`);
      if (changes.size === 0) continue;
      // A jar may hold passwords.
      await fs.makeDirectory(`${folder}/${index}`, 0o700);
      await fs.writeFile(`${folder}/${index}/${basename(jar.path)}`, jar.copy(changes));
    }
  } catch (error) {
    await fs.remove(folder);
    throw error;
  }
  return { paths, [Symbol.asyncDispose]: () => fs.remove(folder) };
}
