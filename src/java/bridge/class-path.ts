/**
 * Finds classes and their members as Java will: first in Storm's jars, then in the program's.
 * Source: JVM specification, 5.4.3.
 */
import { accessFlags, type ClassFile, getSignature, type Member, parseClass, type Reference } from "./class-file.ts";
import type { JarFile } from "./jar-file.ts";

export interface FoundMember {
  readonly file: ClassFile;
  readonly member: Member;
}

/**
 * The members of the JDK classes that Storm's classes often extend. They are listed because JDK classes are not read.
 */
const javaMembers: Readonly<Record<string, readonly string[]>> = {
  "java/lang/Object": "clone equals finalize getClass hashCode notify notifyAll toString wait".split(" "),
  "java/io/Serializable": [],
  "java/lang/Cloneable": [],
  "java/lang/AutoCloseable": ["close"],
  "java/io/Closeable": ["close"],
  "java/lang/Comparable": ["compareTo"],
  "java/lang/Runnable": ["run"],
};

export class ClassPath {
  readonly #storm: readonly JarFile[];
  readonly #jars: readonly JarFile[];
  readonly #classes = new Map<string, ClassFile | null>();
  readonly #hierarchies = new Map<string, readonly string[]>();

  constructor(storm: readonly JarFile[], jars: readonly JarFile[]) {
    this.#storm = storm;
    this.#jars = jars;
  }

  isInStorm(name: string): boolean {
    return this.#storm.some((jar) => jar.has(`${name}.class`));
  }

  /** Returns the full names of Storm's own classes with this simple name. */
  findStormClasses(simpleName: string): string[] {
    const ending = `/${simpleName}.class`;
    const paths = this.#storm.flatMap((jar) => [...jar.names].filter((path) => path.endsWith(ending)));
    return paths.filter((path) => !path.includes("/shade/")).map((path) => path.slice(0, -".class".length));
  }

  /** True if Storm has a class in the same package as `name`. */
  isStormPackage(name: string): boolean {
    const folder = name.slice(0, name.lastIndexOf("/") + 1);
    return folder.startsWith("org/apache/storm/") && this.#storm.some((jar) => jar.has(folder));
  }

  /** Adds a class, overriding any class of the same name in the jars. */
  define(file: ClassFile): void {
    this.#classes.set(file.name, file);
  }

  /** Loads a class. Returns null for JDK classes and missing classes. */
  load(name: string): ClassFile | null {
    let file = this.#classes.get(name);
    if (file === undefined) {
      const jar = [...this.#storm, ...this.#jars].find((each) => each.has(`${name}.class`));
      file = parseClass(jar?.read(`${name}.class`) ?? null);
      this.#classes.set(name, file);
    }
    return file;
  }

  /** Returns the class, its superclasses, and then all their interfaces. */
  listHierarchy(name: string): readonly string[] {
    const known = this.#hierarchies.get(name);
    if (known !== undefined) return known;
    const names = new Set([name]);
    for (const each of names) names.add(this.load(each)?.superclass ?? each);
    for (const each of names) for (const parent of this.load(each)?.interfaces ?? []) names.add(parent);
    this.#hierarchies.set(name, [...names]);
    return [...names];
  }

  /** Returns the member that a class has or inherits. An implementation takes precedence over an abstract method. */
  findMember({ owner, ...wanted }: Reference): FoundMember | null {
    const found = (wanted.name === "<init>" ? [owner] : this.listHierarchy(owner)).flatMap((name) => {
      const file = this.load(name);
      const member = file?.members.get(getSignature(wanted));
      if (!file || !member) return [];
      return (member.flags & accessFlags.private) !== 0 && this.isInStorm(name) ? [] : [{ file, member }];
    });
    return found.find(({ member }) => (member.flags & accessFlags.abstract) === 0) ?? found[0] ?? null;
  }

  /** True if the member may come from a class that cannot be read here. */
  mayInherit({ owner, name }: Reference): boolean {
    const mayHave = (parent: string) => this.load(parent) === null && (javaMembers[parent]?.includes(name) ?? true);
    return name !== "<init>" && this.listHierarchy(owner).some(mayHave);
  }
}
