/** Analyzes the calls reachable from a program's `main`, and creates copies of its jar with some calls redirected. */

import { decodeDamagedText } from "../../platform/base/index.ts";
import { basename, dirname, resolve } from "../../platform/base/paths.ts";
import { type FileSystem, readUserTextIfExists } from "../../runtime/index.ts";
import { signature } from "../bridge/adapt-jars.ts";
import { compiledMark } from "../bridge/built-for.ts";
import { ClassFile } from "../bridge/class-file.ts";
import { ClassPath } from "../bridge/class-path.ts";
import { JarFile } from "../bridge/jar-file.ts";
import { isLibrary, type LinkedJars, openStormJars } from "../bridge/link-jars.ts";
import { findReachable } from "../bridge/reachability.ts";
import { isClientClass } from "../needs/clients.ts";
import { listClassConstants, settingsFile } from "../needs/constants.ts";
import { requireReadableData } from "../needs/data-encoding.ts";
import { findNeeds, type Needs } from "../needs/find-needs.ts";
import { resolveSettings } from "../needs/settings.ts";
import { type CallRedirects, findRewriter, formatCall, hasCall, rewriteClasses } from "../rewriter/rewrite-classes.ts";
import type { Toolchain } from "../support/support-classes.ts";
import { startsSpring } from "./spring.ts";

/** A call in the program's own code. */
export interface LocatedCall {
  readonly owner: string;
  readonly name: string;
  /** The constant strings that the code has loaded since its last call. */
  readonly strings: readonly string[];
  /** The location as `file:line`, or undefined if the class has no line numbers. */
  readonly site: string | undefined;
}

/**
 * The MySQL driver classes. They are looked up directly, because `listJdbcDrivers` reads the service file, which may
 * list only one of the drivers in a fat jar.
 */
const mysqlDrivers = ["com/mysql/jdbc/Driver.class", "com/mysql/cj/jdbc/Driver.class", "org/mariadb/jdbc/Driver.class"];

export class ProgramCode {
  /** The calls of the program's own classes, and those of its libraries, in the form of the keys of `CallRedirects`. */
  readonly calls = { own: new Set<string>(), libraries: new Set<string>() };
  readonly #loadedClasses: ClassFile[] = [];
  readonly #ownClasses: ClassFile[] = [];
  readonly #jars: readonly JarFile[];
  readonly #jar: JarFile | undefined;
  /** Returns true for a class that may belong to a library bundled in the jar. */
  readonly #mayBePacked: (name: string) => boolean;

  /** `skipped` matches the names of classes to exclude from the analysis. Throws SL-JAR. */
  static async read(
    fs: FileSystem,
    { home, linked, run }: { home: string; linked: LinkedJars; run: { mainClass: string } },
    skipped?: RegExp,
  ): Promise<ProgramCode> {
    const storm = await openStormJars(fs, home, /^storm-(?!shaded).*\.jar$/);
    const jars = await Promise.all(linked.paths.map((path) => JarFile.open(fs, path)));
    return new ProgramCode(storm, jars, run.mainClass.replaceAll(".", "/"), skipped);
  }

  constructor(storm: readonly JarFile[], jars: readonly JarFile[], mainClass: string, skipped?: RegExp) {
    this.#jars = jars;
    this.#jar = jars[0];
    const isCompiled = this.#jar?.has(compiledMark) === true;
    this.#mayBePacked = (name) => !isCompiled && jars.length === 1 && dirname(name) !== dirname(mainClass);
    const classPath = new ClassPath(storm, jars);
    const roots = listRoots(classPath, isCompiled ? (this.#jar?.names ?? []) : []);
    const { loaded, methods } = findReachable(classPath, mainClass, skipped, roots);
    for (const name of loaded) {
      const file = classPath.isInStorm(name) || skipped?.test(name) === true ? null : classPath.load(name);
      if (file === null) continue;
      this.#loadedClasses.push(file);
      const isOwn =
        (isCompiled ? !name.startsWith("stormlab/") : !isLibrary(name, mainClass)) &&
        this.#jar?.has(`${name}.class`) === true;
      if (isOwn) this.#ownClasses.push(file);
      // Storm instantiates some classes by reflection, so treat all methods of the program's own classes as reachable.
      for (const member of [...file.members.values()].filter((each) => isOwn || methods.has(each)))
        for (const { index } of file.listInstructions(member))
          for (const call of file.listReferences(index))
            if (call.descriptor.startsWith("(")) this.calls[isOwn ? "own" : "libraries"].add(formatCall(call));
    }
  }

  get ownClasses(): readonly ClassFile[] {
    return this.#ownClasses;
  }

  /** The names of the program's own classes, as Java prints them: `org.example.Count$1`. */
  get ownClassNames(): string[] {
    return this.#ownClasses.map(({ name }) => name.replaceAll("/", "."));
  }

  /**
   * True if a loaded class, also of a library, names a class whose name begins with `prefix`. Java may need that class
   * although no call reaches it, such as the exception of a `catch`.
   */
  namesClass(prefix: string): boolean {
    return this.#loadedClasses.some(
      (file) =>
        file.bytes.includes(prefix) &&
        file.constants.some((_, index) => file.listReferences(index).some(({ owner }) => owner.startsWith(prefix))),
    );
  }

  /** Returns the calls of the program's own classes, in the order of their code. */
  listLocatedCalls(): LocatedCall[] {
    return this.#ownClasses.flatMap((file) =>
      [...file.members.values()].flatMap((member) => {
        const lines = file.listLines(member);
        const strings: string[] = [];
        return file.listInstructions(member).flatMap(({ at, index }) => {
          const text = file.getString(index);
          if (text !== null) strings.push(text);
          const line = lines.findLast((each) => each.at <= at)?.line;
          const site = line === undefined || file.sourceFile === null ? undefined : `${file.sourceFile}:${line}`;
          const calls = file.listReferences(index).filter(({ descriptor }) => descriptor.startsWith("("));
          return calls.map(({ owner, name }) => ({ owner, name, strings: strings.splice(0), site }));
        });
      }),
    );
  }

  /**
   * Finds the services and files that the program needs. `args` are the arguments of `main`, which may name
   * configuration files relative to the working directory `folder`.
   */
  async findNeeds(fs: FileSystem, args: readonly string[], folder: string): Promise<Needs> {
    const paths = args
      .filter((arg) => settingsFile.test(arg) && !arg.endsWith(".xml"))
      .map((arg) => resolve(folder, arg));
    // Best effort: an argument may not be a valid path.
    const given = await Promise.all(
      paths.map(async (name) => ({ name, text: (await readUserTextIfExists(fs, name).catch(() => null)) ?? "" })),
    );
    // Exclude clients bundled in the jar, whose packages are not always recognized as libraries.
    const classes = this.#ownClasses.filter(
      ({ name }) => !this.#mayBePacked(name) || !isClientClass(name.replaceAll("/", ".")),
    );
    const own = new Set(classes.map(({ name }) => name));
    const listCalls = (file: ClassFile) =>
      file.constants.flatMap((_, index) => file.listReferences(index)).filter(({ owner }) => !own.has(owner));
    const jar = this.#jar;
    const names = [...(jar?.names ?? [])].filter((name) => settingsFile.test(name));
    return findNeeds({
      calls: classes.flatMap(listCalls).map(formatCall),
      constants: [...classes.flatMap(listClassConstants), { target: "main", values: args, site: "main" }],
      readSettings: () =>
        resolveSettings(
          [...given, ...names.map((name) => ({ name, text: decodeDamagedText(jar?.read(name) ?? new Uint8Array()) }))],
          args,
        ),
      hasMysqlDriver: mysqlDrivers.some((name) => this.#jars.some((each) => each.has(name))),
    });
  }

  /** Throws SL-JAVA-DATA-ENCODING. `folder` is the program's working directory. */
  requireReadableData(fs: FileSystem, needs: Needs, folder: string): Promise<void> {
    return requireReadableData(fs, needs, folder, this.#jar);
  }

  /** Returns true if one of the program's jars has this class, whose name has slashes. */
  hasClass(name: string): boolean {
    return this.#jars.some((jar) => jar.has(`${name}.class`));
  }

  /** Returns the jar, such as `jedis-2.9.0.jar`, that contains this class or else its package, or null. */
  findLibrary(className: string): string | null {
    const file = `${className.replaceAll(".", "/")}.class`;
    const isNeighbour = (name: string) => name.endsWith(".class") && dirname(name) === dirname(file);
    const jar =
      this.#jars.find((each) => each.has(file)) ?? this.#jars.find((each) => [...each.names].some(isNeighbour));
    return jar === undefined || jar === this.#jar ? null : basename(jar.path);
  }

  /**
   * Returns a copy of the program's first jar with the calls redirected, or null if it makes none of them or Storm has
   * no ASM.
   */
  async redirect(toolchain: Toolchain, redirects: CallRedirects): Promise<Buffer | null> {
    const classes = this.#ownClasses.filter((file) => hasCall(file, redirects));
    const rewriter = await findRewriter(toolchain);
    if (this.#jar === undefined || classes.length === 0 || rewriter === null) return null;
    const [rewritten = []] = await rewriteClasses(rewriter, [{ classes, redirects }]);
    const changes = new Map<string, Buffer | null>(rewritten.map(({ name, bytes }) => [`${name}.class`, bytes]));
    for (const name of this.#jar.names) if (signature.test(name)) changes.set(name, null);
    return this.#jar.copy(changes);
  }

  /**
   * Redirects calls in a library, and returns a modified copy of the library for each jar that contains it. `files`
   * matches the library's jar entries. The result is empty if no call matches, or if Storm lacks the ASM library.
   */
  async redirectLibrary(toolchain: Toolchain, files: RegExp, redirects: CallRedirects): Promise<Buffer[]> {
    const jobs = this.#jars.flatMap((jar) => {
      const names = [...jar.names].filter((name) => files.test(name) && name.endsWith(".class"));
      const all = names.flatMap((name) => jar.read(name) ?? []).map((bytes) => new ClassFile(bytes));
      const classes = all.filter((file) => hasCall(file, redirects));
      return classes.length === 0 ? [] : [{ jar, classes }];
    });
    const rewriter = await findRewriter(toolchain);
    if (jobs.length === 0 || rewriter === null) return [];
    const rewritten = await rewriteClasses(
      rewriter,
      jobs.map(({ classes }) => ({ classes, redirects })),
    );
    return jobs.map(({ jar }, at) => {
      const changes = new Map<string, Buffer | null>(rewritten[at]?.map(({ name, bytes }) => [`${name}.class`, bytes]));
      for (const name of jar.names) if (!files.test(name)) changes.set(name, null);
      return jar.copy(changes);
    });
  }

  /** Returns the classes that the jars offer as JDBC drivers, such as `com.mysql.jdbc.Driver`. */
  listJdbcDrivers(): string[] {
    return this.#jars.flatMap(
      (jar) =>
        jar
          .read("META-INF/services/java.sql.Driver")
          ?.toString()
          .match(/^[\w.]+/gm) ?? [],
    );
  }
}

/**
 * Returns the classes that may run although `main` does not reference them, such as Spring beans. Returns none if the
 * jar has several programs and no Spring, because unreferenced classes then belong to the other programs. `paths` lists
 * the jar's files.
 */
function listRoots(classPath: ClassPath, paths: Iterable<string>): ClassFile[] {
  const classes = [...paths]
    .filter((path) => path.endsWith(".class") && !path.startsWith("stormlab/"))
    .flatMap((path) => classPath.load(path.slice(0, -".class".length)) ?? []);
  const programs = classes.filter(({ members }) => members.has("main:([Ljava/lang/String;)V"));
  return programs.length <= 1 || classes.some(startsSpring) ? classes : [];
}
