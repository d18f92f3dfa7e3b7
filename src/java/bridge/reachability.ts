/**
 * Finds the code that is reachable from a program's `main` (rapid type analysis). It does not follow reflection. This
 * code is pure.
 */
import { type ClassFile, getSignature, type Member, opcodes, type Reference } from "./class-file.ts";
import type { ClassPath } from "./class-path.ts";

export interface Reachable {
  /** The classes that Java may load. */
  readonly loaded: ReadonlySet<string>;
  /** The classes that the program instantiates. */
  readonly created: ReadonlySet<string>;
  readonly methods: ReadonlySet<Member>;
}

/** Methods that the JDK calls, in threads or while deserializing a component. */
const callbacks = ["run:()V", "call:()Ljava/lang/Object;", "readObject:(Ljava/io/ObjectInputStream;)V"];
/** A method that catches one of these errors is assumed to handle missing classes and members. */
const linkageError = /^java\/lang\/(Linkage|NoClassDefFound|NoSuchMethod|NoSuchField|IncompatibleClassChange)Error$/;

/** Finds the code reachable from `main` and from all methods of `roots`, ignoring classes that match `skipped`. */
export function findReachable(
  classPath: ClassPath,
  mainClass: string,
  skipped?: RegExp,
  roots: readonly ClassFile[] = [],
): Reachable {
  const analysis = new Analysis(classPath, skipped);
  analysis.follow({ owner: mainClass, name: "main", descriptor: "([Ljava/lang/String;)V" });
  // Analyze `main` before the other roots.
  const ofMain = analysis.finish();
  for (const { name: owner, members } of roots)
    for (const { name, descriptor } of members.values()) analysis.follow({ owner, name, descriptor });
  return roots.length === 0 ? ofMain : analysis.finish();
}

class Analysis {
  readonly #classPath: ClassPath;
  readonly #skipped: RegExp | undefined;
  readonly #loaded = new Set<string>();
  readonly #created = new Set<string>();
  readonly #methods = new Map<Member, ClassFile>();
  /** The signatures of virtual calls, by the declared type of the receiver. */
  readonly #calls = new Map<string, Map<string, Reference>>();
  /** The created classes, by each of their supertypes. */
  readonly #subtypes = new Map<string, string[]>();

  constructor(classPath: ClassPath, skipped: RegExp | undefined) {
    this.#skipped = skipped;
    this.#classPath = classPath;
  }

  follow(reference: Reference): void {
    this.#load(reference.owner);
    if (reference.name !== "") this.#enter(reference);
  }

  finish(): Reachable {
    // The map is a worklist: it grows during iteration.
    for (const [member, file] of this.#methods)
      for (const { opcode, index } of file.listInstructions(member))
        for (const reference of file.listReferences(index)) this.#execute(opcode, reference, member);
    return { loaded: this.#loaded, created: this.#created, methods: new Set(this.#methods.keys()) };
  }

  #execute(opcode: number, reference: Reference, caller: Member): void {
    const { owner, name } = reference;
    // A class literal, as passed to a logger, runs no code of the class.
    if (name === "") return;
    this.follow(reference);
    const isDirect = opcode === opcodes.invokeSpecial || opcode === opcodes.invokeStatic;
    // A call to the superclass constructor does not instantiate the superclass.
    const isSuper = caller.name === "<init>" && this.#methods.get(caller)?.superclass === owner;
    if (name === "<init>" && !isSuper) this.#create(owner);
    if (isDirect || name === "<init>" || !reference.descriptor.startsWith("(")) return;
    const calls = this.#calls.get(owner) ?? new Map<string, Reference>();
    if (calls.has(getSignature(reference))) return;
    this.#calls.set(owner, calls.set(getSignature(reference), reference));
    for (const subtype of this.#subtypes.get(owner) ?? []) this.#enter({ ...reference, owner: subtype });
  }

  #load(name: string): void {
    if (this.#loaded.has(name)) return;
    for (const owner of this.#classPath.listHierarchy(name)) {
      this.#loaded.add(owner);
      this.#enter({ owner, name: "<clinit>", descriptor: "()V" });
    }
  }

  /** Marks a class as instantiated. Storm may then call any method that the class inherits from a Storm type. */
  #create(owner: string): void {
    if (this.#created.has(owner) || this.#classPath.isInStorm(owner)) return;
    this.#created.add(owner);
    for (const parent of this.#classPath.listHierarchy(owner)) {
      if (!this.#subtypes.has(parent)) this.#subtypes.set(parent, []);
      this.#subtypes.get(parent)?.push(owner);
      const ofStorm = this.#classPath.isInStorm(parent) ? this.#classPath.load(parent)?.members : undefined;
      for (const { name, descriptor } of (ofStorm ?? this.#calls.get(parent))?.values() ?? [])
        if (name !== "<init>") this.#enter({ owner, name, descriptor });
    }
    for (const [name = "", descriptor = ""] of callbacks.map((each) => each.split(":")))
      this.#enter({ owner, name, descriptor });
  }

  #enter(reference: Reference): void {
    const found = this.#classPath.findMember(reference);
    if (found === null || this.#methods.has(found.member) || this.#classPath.isInStorm(found.file.name)) return;
    if (this.#skipped?.test(found.file.name) === true) return;
    if (!found.file.listCaught(found.member).some((type) => linkageError.test(type)))
      this.#methods.set(found.member, found.file);
  }
}
