/** The code that a program's `main` can reach: which calls it makes, and a copy of its jar in which some of them go elsewhere. */
import type { FileSystem } from "../../../runtime/index.ts";
import { replaceMethod } from "../link/bridge.ts";
import { ClassFile, getSignature, opcodes, type Reference, tags } from "../link/class-file.ts";
import { ClassPath } from "../link/class-path.ts";
import { JarFile } from "../link/jar-file.ts";
import { isLibrary, openStormJars, signature } from "../link/link-jars.ts";
import { findReachable } from "../link/reachability.ts";
import type { PreparedProgram } from "./prepare-program.ts";

/** The static method that takes the place of each call. A key is such as `java/lang/Thread.sleep:(J)V`. An object comes first. */
export type CallRedirects = ReadonlyMap<string, Reference>;

export class ProgramCode {
  /** The calls of the program's own classes, and those of its libraries, in the form of the keys of `CallRedirects`. */
  readonly calls = { own: new Set<string>(), libraries: new Set<string>() };
  readonly #ownClasses: ClassFile[] = [];
  readonly #jar: JarFile | undefined;

  /** Throws SL-JAR. */
  static async read(fs: FileSystem, { home, linked, run }: PreparedProgram): Promise<ProgramCode> {
    const storm = await openStormJars(fs, home, /^storm-(?!shaded).*\.jar$/);
    const jars = await Promise.all(linked.paths.map((path) => JarFile.open(fs, path)));
    return new ProgramCode(storm, jars, run.mainClass.replaceAll(".", "/"));
  }

  constructor(storm: readonly JarFile[], jars: readonly JarFile[], mainClass: string) {
    this.#jar = jars[0];
    const classPath = new ClassPath(storm, jars);
    const { loaded, methods } = findReachable(classPath, mainClass);
    for (const name of loaded) {
      const file = classPath.isInStorm(name) ? null : classPath.load(name);
      if (file === null) continue;
      const isOwn = !isLibrary(name, mainClass) && this.#jar?.has(`${name}.class`) === true;
      if (isOwn) this.#ownClasses.push(file);
      // Storm creates some classes by their names, so each method of the program's own classes counts.
      for (const member of [...file.members.values()].filter((each) => isOwn || methods.has(each)))
        for (const { index } of file.listInstructions(member))
          for (const call of file.listReferences(index))
            if (call.descriptor.startsWith("(")) this.calls[isOwn ? "own" : "libraries"].add(formatCall(call));
    }
  }

  /** Returns a copy of the program's first jar. Null: its own classes make none of these calls. */
  redirect(redirects: CallRedirects): Buffer | null {
    const changes = new Map<string, Buffer | null>();
    for (const file of this.#ownClasses) {
      const changed = redirectClass(file, redirects);
      if (changed !== file) changes.set(`${file.name}.class`, changed.bytes);
    }
    if (this.#jar === undefined || changes.size === 0) return null;
    for (const name of this.#jar.names) if (signature.test(name)) changes.set(name, null);
    return this.#jar.copy(changes);
  }
}

function formatCall(call: Reference): string {
  return `${call.owner}.${getSignature(call)}`;
}

function redirectClass(original: ClassFile, redirects: CallRedirects): ClassFile {
  const { bytes, constants } = original;
  // A method reference such as `unit::sleep` would need a change of its handle, too.
  const handled = constants.filter((at) => bytes[at] === tags.methodHandle).map((at) => bytes.readUInt16BE(at + 2));
  let file = original;
  for (const index of constants.keys()) {
    const [call] = original.getTag(index) === tags.method ? original.listReferences(index) : [];
    const target = call && redirects.get(formatCall(call));
    if (target === undefined || handled.includes(index)) continue;
    file = new ClassFile(replaceMethod(file, index, target));
    for (const member of file.members.values())
      for (const { at } of file.listInstructions(member).filter((each) => each.index === index))
        file.bytes.writeUInt8(opcodes.invokeStatic, at);
  }
  return file;
}
