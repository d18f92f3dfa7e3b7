/**
 * Computes the changes that let a program's jars run on the current Storm: renaming packages, adding the bridge, and
 * removing any bundled Storm.
 */
import { type CallRedirects, hasCall, hasConversion, type RewriteJob } from "../rewriter/rewrite-classes.ts";
import {
  listAdapters,
  listBridgeRedirects,
  listOldStormRedirects,
  listShellSpouts,
  misreadMethods,
  oldStormConversions,
  shellSpoutReplacement,
  tridentReplacements,
} from "./bridge.ts";
import { type ClassFile, parseClass } from "./class-file.ts";
import { ClassPath } from "./class-path.ts";
import { isClassScanner, scannerConversion } from "./class-scanners.ts";
import type { JarFile } from "./jar-file.ts";
import { findNewName, hasOldNames, listStorm0Replacements } from "./storm-0-names.ts";
import { listUnshadingReplacements } from "./unshaded-libraries.ts";

export interface AdaptedJar {
  readonly jar: JarFile;
  /** The new content of each changed file, or null to remove the file. If the map is empty, the jar needs no copy. */
  readonly changes: ReadonlyMap<string, Buffer | null>;
  /** The jar's classes that may reference Storm, after the changes. */
  readonly classes: readonly ClassFile[];
}

/** A jar and its classes that may reference Storm. */
export interface ProgramJar {
  readonly jar: JarFile;
  readonly classes: readonly ClassFile[];
}

/**
 * Files removed along with a bundled Storm: defaults.yaml, which Storm allows only once, and old logging and
 * serialization libraries.
 */
const bundledWithStorm = [
  /^(defaults\.yaml|log4j2\.xml|storm-\w+-version-info\.properties|META-INF\/log4j-provider\.properties)$/,
  /^(META-INF\/(versions\/\d+\/)?)?(org\/apache\/logging|org\/slf4j|com\/esotericsoftware\/(kryo|minlog|reflectasm))\//,
  /^META-INF\/services\/(org\.apache\.logging|org\.slf4j)\./,
];
const kryoService = "org.apache.storm.serialization.SerializationRegister";
/** Signature files, which become invalid when the jar changes. */
export const signature = /^META-INF\/[^/]+\.(SF|RSA|DSA|EC)$/;
/** A class that references Storm contains one of these strings. */
const stormMarks = ["storm/", "storm.", "thrift7/"];
/** These classes never call Storm. */
const unrelatedClass = /^(META-INF|org\/apache\/storm\/shade|clojure)\//;

/** True if the jar contains a Storm, of any version. */
export function hasStorm(jar: JarFile): boolean {
  return jar.has("org/apache/storm/Config.class") || jar.has("backtype/storm/Config.class");
}

/** Reads the jar's classes that may reference Storm or scan for classes. `storm`: the jars of the running Storm. */
export function readProgramJar(jar: JarFile, storm: readonly JarFile[]): ProgramJar {
  const classPath = new ClassPath(storm, []);
  const classes = [...jar.names].flatMap((name) => {
    if (!name.endsWith(".class") || unrelatedClass.test(name) || belongsToStorm(name, jar, classPath)) return [];
    const bytes = jar.read(name);
    const isRelevant =
      bytes !== null && (stormMarks.some((mark) => bytes.includes(mark)) || isClassScanner(name, bytes));
    const file = isRelevant ? parseClass(bytes) : null;
    return file !== null && name === `${file.name}.class` ? [file] : [];
  });
  return { jar, classes };
}

/**
 * Returns true if the program was built for Storm 0.x or 1.x, judging by `builtFor` (the version that the jar declares,
 * or null) or by its use of APIs that only those versions had.
 */
export function isForOldStorm(
  { classes }: ProgramJar,
  builtFor: string | null,
  storm: readonly JarFile[],
  bridge: readonly ClassFile[],
): boolean {
  if (builtFor !== null) return /^[01]\./.test(builtFor);
  const redirects = listBridgeRedirects(new ClassPath(storm, []), bridge);
  return classes.some((file) => needsRewrite(file, redirects));
}

/**
 * Computes the changes to each jar. If `isOld` is true, the code is adapted to behave as on Storm 1. `rewrite` is
 * called at most once, and only if a class must change.
 */
export async function adaptJars(
  programs: readonly ProgramJar[],
  storm: readonly JarFile[],
  bridge: readonly ClassFile[],
  isOld: boolean,
  rewrite: (jobs: readonly RewriteJob[]) => Promise<ClassFile[][]>,
): Promise<AdaptedJar[]> {
  const classPath = new ClassPath(storm, []);
  const redirects = new Map([
    ...listBridgeRedirects(classPath, bridge),
    ...(isOld ? listOldStormRedirects(classPath, bridge) : []),
  ]);
  const ownNames = programs.flatMap(({ classes }) => classes.map(({ name }) => name));
  const moves = [...listUnshadingReplacements(programs.map(({ jar }) => jar)), ...(isOld ? tridentReplacements : [])];
  const usesMovedClass = (file: ClassFile) =>
    moves.some(({ pattern }) => file.listTexts().some((text) => pattern.test(text)));
  const replacements = [...listStorm0Replacements(ownNames.filter((name) => findNewName(name) !== null)), ...moves];
  const shellSpouts = isOld ? listShellSpouts(programs.flatMap(({ classes }) => classes)) : [];
  if (shellSpouts.length > 0) replacements.push(shellSpoutReplacement);
  const interfaces = listAdapters(
    new ClassPath(
      storm,
      programs.map(({ jar }) => jar),
    ),
    bridge,
    programs.flatMap(({ classes }) => classes),
  );
  const conversions = isOld ? oldStormConversions : [];
  const isScanner = ({ name, bytes }: ClassFile) => isClassScanner(name, bytes);
  const jobs = programs.map(({ classes }) => ({
    classes: classes.filter(
      (file) =>
        needsRewrite(file, redirects) ||
        usesMovedClass(file) ||
        isScanner(file) ||
        hasConversion(file, conversions) ||
        interfaces.has(file.name) ||
        shellSpouts.includes(file),
    ),
    replacements,
    redirects,
    interfaces,
    removals: misreadMethods,
    conversions: classes.some(isScanner) ? [...conversions, scannerConversion] : conversions,
  }));
  const rewritten = jobs.some(({ classes }) => classes.length > 0) ? await rewrite(jobs) : [];
  const hasState = programs.some(({ classes }) => classes.some(({ bytes }) => bytes.includes("Stateful")));
  const needsRegister = hasState && classPath.isInStorm(kryoService.replaceAll(".", "/"));
  return programs.map((program, index) =>
    collectChanges(program, rewritten[index] ?? [], needsRegister && index === 0, classPath, bridge),
  );
}

function needsRewrite(file: ClassFile, redirects: CallRedirects): boolean {
  return hasOldNames(file) || hasCall(file, redirects);
}

/** Collects one jar's changed files. `needsRegister` registers CheckpointKryoRegister.java as a Java service. */
function collectChanges(
  { jar, classes }: ProgramJar,
  rewritten: readonly ClassFile[],
  needsRegister: boolean,
  storm: ClassPath,
  bridge: readonly ClassFile[],
): AdaptedJar {
  const added = rewritten.length > 0 || needsRegister ? [...rewritten, ...bridge] : [];
  const changes = new Map<string, Buffer | null>(added.map(({ name, bytes }) => [`${name}.class`, bytes]));
  const services = `META-INF/services/${kryoService}`;
  if (needsRegister)
    changes.set(services, Buffer.from(`${jar.read(services) ?? ""}\nstormlab.bridge.CheckpointKryoRegister\n`));
  const isBundled = (name: string) =>
    belongsToStorm(name, jar, storm) || bundledWithStorm.some((pattern) => pattern.test(name));
  for (const name of hasStorm(jar) ? jar.names : []) if (isBundled(name)) changes.set(name, null);
  for (const name of changes.size > 0 ? jar.names : []) if (signature.test(name)) changes.set(name, null);
  const unchanged = classes.filter(({ name }) => !changes.has(`${name}.class`));
  return { jar, changes, classes: [...unchanged, ...added] };
}

/**
 * Returns whether a file is part of a bundled Storm, which the running Storm would shadow anyway. The package alone
 * does not decide, because programs may have their own packages below `storm.trident`.
 */
function belongsToStorm(path: string, jar: JarFile, storm: ClassPath): boolean {
  const name = path.replace(/\.class$/, "");
  const newName = findNewName(name);
  if (storm.isInStorm(newName ?? name)) return true;
  if (newName === null || !hasStorm(jar)) return false;
  return !name.startsWith("storm/trident/") || storm.isStormPackage(newName);
}
