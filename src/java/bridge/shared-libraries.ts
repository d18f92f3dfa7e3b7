/**
 * Relocates a library in the copies of a program's jars, like maven-shade-plugin, if the program needs its own version.
 * Storm's version would otherwise shadow it on the class path. docs/design/java.md says why.
 */
import { basename, dirname } from "../../platform/base/paths.ts";
import type { Replacement, RewriteJob } from "../rewriter/rewrite-classes.ts";
import { type AdaptedJar, signature } from "./adapt-jars.ts";
import { accessFlags, type ClassFile, type Member, parseClass, type Reference } from "./class-file.ts";
import { ClassPath } from "./class-path.ts";
import type { JarFile } from "./jar-file.ts";

/**
 * The libraries of Storm 2.8 that may be relocated, as a map from package to jar name. Logging, Kryo and Metrics are
 * excluded, because Storm and the program exchange their objects.
 */
export const sharedLibraries: Readonly<Record<string, RegExp>> = {
  "org/yaml/snakeyaml": /^snakeyaml-/,
  "com/fasterxml/jackson": /^jackson-/,
  "org/objectweb/asm": /^asm-/,
  "org/objenesis": /^objenesis-/,
  "org/apache/http": /^http(client|core)-/,
  "org/bouncycastle": /^bc(pkix|prov|util)-/,
  "net/minidev": /^(json|accessors)-smart-/,
  "com/rabbitmq": /^amqp-client-/,
  // Apache's binary distribution also includes Guava and Jetty, which its daemons use.
  "com/google/common": /^(guava|failureaccess)-/,
  "org/eclipse/jetty": /^jetty-/,
  ...Object.fromEntries(
    ["codec", "collections4", "compress", "exec", "io", "lang", "lang3"].map((name) => [
      `org/apache/commons/${name}`,
      new RegExp(`^commons-${name}-`),
    ]),
  ),
};

const prefix = "relocated";
/** Text resources that may contain class names. */
const textFile = /\.(properties|xml|ya?ml|factories|imports)$|^META-INF\/services\/./;

/** Returns the packages of the libraries that these jars have, and Storm may have in another version. */
export function listSharedPackages(jars: readonly JarFile[], stormJars: readonly string[]): string[] {
  const stormNames = stormJars.map((path) => basename(path));
  const names = jars.filter(({ path }) => !stormNames.includes(basename(path))).flatMap((jar) => [...jar.names]);
  return Object.entries(sharedLibraries)
    .filter(([, file]) => stormNames.some((name) => file.test(name)))
    .map(([folder]) => `${folder}/`)
    .filter((folder) => names.some((name) => name.startsWith(folder)))
    .map((folder) => folder.slice(0, -1));
}

/** Relocates each of `packages` if Storm's version lacks something that the jars use. Calls `rewrite` at most once. */
export async function relocateLibraries(
  adapted: readonly AdaptedJar[],
  packages: readonly string[],
  storm: readonly JarFile[],
  rewrite: (jobs: readonly RewriteJob[]) => Promise<ClassFile[][]>,
): Promise<readonly AdaptedJar[]> {
  if (packages.length === 0) return adapted;
  const users = adapted.map((each) => readClasses(each, packages));
  const jars = adapted.map(({ jar }) => jar);
  const conflicts = findConflicts(users.flat(), packages, storm, jars);
  if (conflicts.length === 0) return adapted;
  const replacements = listReplacements(conflicts);
  const marks = listMarks(conflicts);
  const rewritten = await rewrite(
    users.map((all) => ({
      classes: all.filter(({ bytes }) => marks.some((mark) => bytes.includes(mark))),
      replacements,
    })),
  );
  return adapted.map((each, index) => moveFiles(each, rewritten[index] ?? [], replacements));
}

function findConflicts(
  users: readonly ClassFile[],
  packages: readonly string[],
  storm: readonly JarFile[],
  jars: readonly JarFile[],
): string[] {
  const intended = new ClassPath([], jars);
  const actual = new ClassPath(storm, jars);
  const stormFolders = new Set(storm.flatMap((jar) => [...jar.names].filter(isClass).map((name) => dirname(name))));
  const isMissing = (member: Reference) =>
    intended.findMember(member) !== null && actual.findMember(member) === null && !actual.mayInherit(member);
  const isBroken = (reference: Reference) => {
    const own = intended.load(reference.owner);
    if (own === null || !stormFolders.has(dirname(own.name))) return false;
    if (!actual.isInStorm(own.name)) return true;
    if (((own.flags ^ (actual.load(own.name)?.flags ?? 0)) & accessFlags.interface) !== 0) return true;
    // Check all public fields too, because Spring may read one by reflection if a configuration file names it.
    const constants = reference.name === "" ? [...own.members.values()].filter(isPublicField) : [];
    return isMissing(reference) || constants.some((field) => isMissing({ ...field, owner: own.name }));
  };
  // Ignore references among the library's own shadowed classes.
  const references = users
    .filter(({ name }) => !stormFolders.has(dirname(name)))
    .flatMap((file) => file.constants.flatMap((_, index) => file.listReferences(index)));
  return packages.filter((folder) => references.some((each) => each.owner.startsWith(`${folder}/`) && isBroken(each)));
}

/** Returns the classes that reference one of these packages. */
function readClasses(adapted: AdaptedJar, packages: readonly string[]): ClassFile[] {
  const marks = listMarks(packages);
  return listNames(adapted).flatMap((name) => {
    const bytes = isClass(name) ? readFile(adapted, name) : null;
    const file = marks.some((mark) => bytes?.includes(mark)) ? parseClass(bytes) : null;
    return file !== null && name === `${file.name}.class` ? [file] : [];
  });
}

/** A copy that a library has already relocated, such as `shade/org/yaml`, keeps its name. */
function listReplacements(packages: readonly string[]): Replacement[] {
  return ["/", "."].map((separator) => {
    const names = packages.map((name) => name.replaceAll("/", `[${separator}]`)).join("|");
    // In a type descriptor, the class name is preceded by `L`, as in `Lorg/yaml/Yaml;`.
    return { pattern: new RegExp(`(?<![a-z0-9_][./])(?<![a-z])(${names})\\b`, "g"), to: `${prefix}${separator}$1` };
  });
}

function moveFiles(adapted: AdaptedJar, classes: readonly ClassFile[], rules: readonly Replacement[]): AdaptedJar {
  const replace = (text: string) => rules.reduce((rest, { pattern, to }) => rest.replaceAll(pattern, to), text);
  const changes = new Map(adapted.changes);
  for (const name of listNames(adapted)) {
    const newName = name.replace(/^(META-INF\/services\/)?(.*)/, (_, folder = "", rest) => folder + replace(rest));
    if (newName !== name) changes.set(name, null);
    const bytes = !isClass(name) && (newName !== name || textFile.test(name)) ? readFile(adapted, name) : null;
    if (bytes === null) continue;
    const content = textFile.test(name) ? Buffer.from(replace(bytes.toString("latin1")), "latin1") : bytes;
    if (newName !== name || !content.equals(bytes)) changes.set(newName, content);
  }
  for (const { name, bytes } of classes) changes.set(`${name}.class`, bytes);
  for (const name of changes.size > 0 ? adapted.jar.names : []) if (signature.test(name)) changes.set(name, null);
  return { ...adapted, changes };
}

function listMarks(packages: readonly string[]): Buffer[] {
  return packages.flatMap((name) => [name, name.replaceAll("/", ".")]).map((text) => Buffer.from(text));
}

function listNames({ jar, changes }: AdaptedJar): string[] {
  return [...new Set([...jar.names, ...changes.keys()])].filter((name) => changes.get(name) !== null);
}

function readFile({ jar, changes }: AdaptedJar, name: string): Buffer | null {
  return changes.get(name) ?? jar.read(name);
}

function isClass(name: string): boolean {
  return name.endsWith(".class");
}

function isPublicField({ flags, descriptor }: Member): boolean {
  return (flags & accessFlags.public) !== 0 && !descriptor.startsWith("(");
}
