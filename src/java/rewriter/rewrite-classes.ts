/**
 * Rewrites class files. Rewriter.java does the work with ASM, which is among Apache Storm's own libraries.
 * docs/design/java.md says why.
 */

import { exitCodes, type StormLabError, verbatim } from "../../platform/base/index.ts";
import { basename, delimiter, dirname } from "../../platform/base/paths.ts";
import { createTemporaryFolder } from "../../runtime/index.ts";
import { runTool } from "../../software/index.ts";
import { listShortLivedOptions } from "../../software/javac/index.ts";
import { ClassFile, getSignature, type Reference } from "../bridge/class-file.ts";
import { jarError } from "../jar-errors.ts";
import { findStormJars } from "../storm-home.ts";
import { loadSupportClasses, type Toolchain } from "../support/support-classes.ts";

/**
 * Maps each call (a `formatCall` key) to the static method that replaces it, which takes any receiver as its first
 * parameter. A constructor can only be given another descriptor.
 */
export type CallRedirects = ReadonlyMap<string, Reference>;

/**
 * A regular expression replacement for each name, descriptor, signature and string of a class. `pattern` must mean the
 * same in Java. `to` may contain `$1`.
 */
export interface Replacement {
  readonly pattern: RegExp;
  readonly to: string;
}

/** Passes values of some instance methods through the static method `target`, whose return type selects the values. */
export interface Conversion {
  /** Matches `name:descriptor`. It must mean the same in Java, and match both before and after any replacements. */
  readonly methods: RegExp;
  /**
   * - `parameter`: each parameter of that type, on entry.
   * - `cast`: each value that is cast to that type. `target` takes an Object, and replaces the cast.
   * - `result`: the return value. `target` also gets `this`.
   * - `loader`: each value that is tested for or cast to URLClassLoader, also in static methods. `target` maps Objects.
   */
  readonly kind: "parameter" | "cast" | "result" | "loader";
  readonly target: Reference;
}

/** A set of changes to classes. Names are replaced first, so `redirects` must use the new names. */
export interface RewriteJob {
  readonly classes: readonly ClassFile[];
  readonly replacements?: readonly Replacement[];
  readonly redirects?: CallRedirects;
  /** An interface to add to each class, by class name. */
  readonly interfaces?: ReadonlyMap<string, string>;
  /** Methods to remove, as `formatCall` writes them. */
  readonly removals?: readonly string[];
  readonly conversions?: readonly Conversion[];
}

export interface Rewriter extends Toolchain {
  /** The path of ASM's jar. */
  readonly asm: string;
}

/** Returns the rewriter, or null if this Storm lacks ASM 9 or later, as before Storm 2.6. */
export async function findRewriter(toolchain: Toolchain): Promise<Rewriter | null> {
  const jars = await findStormJars(toolchain.runtime.fs, toolchain.stormHome);
  const asm = jars.find((path) => /^asm-(9|\d\d)\.[\d.]*jar$/.test(basename(path)));
  return asm === undefined ? null : { ...toolchain, asm };
}

/** Returns the changed classes of each job, in their order. Uses one JVM. Throws SL-JAR if ASM cannot read a class. */
export async function rewriteClasses(rewriter: Rewriter, jobs: readonly RewriteJob[]): Promise<ClassFile[][]> {
  const { runtime, java, asm } = rewriter;
  const { fs } = runtime;
  await using work = await createTemporaryFolder(runtime, "storm-lab-rewrite-");
  for (const [path, bytes] of await loadSupportClasses(rewriter, "rewriter")) {
    await fs.makeDirectory(dirname(`${work.path}/${path}`));
    await fs.writeFile(`${work.path}/${path}`, bytes);
  }
  const input = `${work.path}/input`;
  const output = `${work.path}/output`;
  await fs.writeFile(input, encodeList(jobs, encodeJob));
  const args = [
    ...listShortLivedOptions(runtime.processes.environment),
    "-cp",
    [work.path, asm].join(delimiter),
    "stormlab.rewriter.Rewriter",
    input,
    output,
  ];
  const run = await runTool(runtime, java, args);
  if (run?.code !== 0) throw rewriteFailedError(run?.output ?? `${java} failed to start`);
  const bytes = Buffer.from(await fs.readFile(output));
  let at = 0;
  const readClass = () => {
    const start = at + 4;
    at = start + bytes.readUInt32BE(at);
    return new ClassFile(bytes.subarray(start, at));
  };
  return jobs.map(({ classes }) => classes.map(readClass));
}

/** Returns a key such as `java/lang/Thread.sleep:(J)V`. */
export function formatCall({ owner, name, descriptor }: Reference): string {
  return `${owner}.${name}:${descriptor}`;
}

/** True if the class has one of these calls. */
export function hasCall(file: ClassFile, redirects: CallRedirects): boolean {
  return file.constants.some((_, index) => file.listReferences(index).some((call) => redirects.has(formatCall(call))));
}

/** True if one of the conversions applies to a method of the class. */
export function hasConversion(file: ClassFile, conversions: readonly Conversion[]): boolean {
  return [...file.members.values()].some((member) =>
    conversions.some(({ methods }) => methods.test(getSignature(member))),
  );
}

function encodeJob(job: RewriteJob): Buffer {
  const { classes, replacements = [], redirects = new Map(), interfaces = new Map(), removals = [] } = job;
  return Buffer.concat([
    encodeList(replacements, ({ pattern, to }) => encodeTexts(pattern.source, to)),
    encodeList([...redirects], ([call, { owner, name, descriptor }]) => encodeTexts(call, owner, name, descriptor)),
    encodeList([...interfaces], ([owner, added]) => encodeTexts(owner, added)),
    encodeList(removals, (method) => encodeTexts(method)),
    encodeList(job.conversions ?? [], ({ methods, kind, target }) =>
      encodeTexts(methods.source, kind, target.owner, target.name, target.descriptor),
    ),
    encodeList(classes, ({ bytes }) => encodeBytes(bytes)),
  ]);
}

function encodeTexts(...texts: readonly string[]): Buffer {
  return Buffer.concat(texts.map((text) => encodeBytes(Buffer.from(text))));
}

/** Encodes a list, prefixed with its length. Byte arrays are length-prefixed too. */
function encodeList<Item>(items: readonly Item[], encode: (item: Item) => Buffer): Buffer {
  return Buffer.concat([encodeCount(items.length), ...items.map(encode)]);
}

function encodeBytes(bytes: Buffer): Buffer {
  return Buffer.concat([encodeCount(bytes.length), bytes]);
}

function encodeCount(count: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(count);
  return bytes;
}

function rewriteFailedError(output: string): StormLabError {
  const lines = output.split("\n").filter((line) => !line.startsWith("Picked up "));
  return jarError({
    what: { en: "storm-lab could not rewrite the classes in a jar", zh: "storm-lab 无法改写 jar 里的类" },
    why: verbatim(lines.find((line) => line.startsWith("Exception in thread")) ?? lines.join("\n")),
    hint: {
      en: "rebuild the jar, or specify its source folder",
      zh: "请重新构建该 jar，或指定其源码文件夹",
    },
    exitCode: exitCodes.preflight,
  });
}
