/** Runs the compiler of a JDK, and reads its errors. */

import { delimiter, dirname, join } from "../../../platform/base/paths.ts";
import {
  createTemporaryFolder,
  listFiles,
  type Runtime,
  readBytesIfExists,
  replaceFile,
} from "../../../runtime/index.ts";
import { type Java, runTool } from "../../../tools/index.ts";
import { identifyJava } from "../class-sharing.ts";
import type { JavaContext } from "../context.ts";
import { noCompilerError } from "../jvm.ts";
import type { SourceFile } from "./source-file.ts";

export interface CompileOptions {
  readonly java: Java;
  readonly sources: readonly SourceFile[];
  readonly classPath: readonly string[];
  /** The Java that the classes are for; at most that of `java`. */
  readonly release: number;
  /** The jar of Lombok, which writes methods while javac works. Null: the sources do not use it. */
  readonly lombok: string | null;
}

export interface CompileError {
  /** Null: the error is in no source, such as a damaged jar. */
  readonly source: SourceFile | null;
  readonly line: number;
  readonly message: string;
  /** The further lines of javac: the code, a mark below it, and often the symbol. */
  readonly details: readonly string[];
}

/** `classes` has the files by their paths in a jar. It is empty if there are errors. */
export interface Compilation {
  readonly classes: ReadonlyMap<string, Uint8Array>;
  readonly errors: readonly CompileError[];
}

/** javac ends before Java's better compiler and collector pay. */
const quickStart = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"];
const plainOutput = [
  "-Duser.language=en",
  ...["file", "stderr", "sun.stderr"].map((name) => `-D${name}.encoding=UTF-8`),
];
export const javacJvmOptions = [...quickStart, ...plainOutput];

const noArchive = { flags: [] as string[], keep: async (_isComplete: boolean) => {} };

/** Compiles copies in UTF-8, under the names that javac demands. Throws SL-APACHE-JAVA if this Java has no compiler. */
export async function compile(
  { runtime, labHome }: Pick<JavaContext, "runtime" | "labHome">,
  { java, sources, classPath, release, lombok }: CompileOptions,
): Promise<Compilation> {
  const { fs } = runtime;
  await using work = await createTemporaryFolder(runtime, "storm-lab-javac-");
  const copies = sources.map(({ name }, at) => join(work.path, `${at}`, `${name}.java`));
  for (const [at, copy] of copies.entries()) {
    await fs.makeDirectory(dirname(copy));
    await fs.writeFile(copy, Buffer.from(sources[at]?.text ?? ""));
  }
  const out = join(work.path, "classes");
  const archive = lombok === null ? await chooseArchive(runtime, labHome, java) : noArchive;
  const args = [
    ...(lombok === null ? [] : ["--add-modules=ALL-SYSTEM"]),
    ...[...javacJvmOptions, ...archive.flags, "-m", "jdk.compiler/com.sun.tools.javac.Main"],
    ...(lombok === null ? ["-proc:none"] : ["-processorpath", lombok]),
    ...["-encoding", "UTF-8", "-g", "-nowarn", "-Xlint:none", "-Xmaxerrs", "1000"],
    ...(release < java.version ? ["--release", `${release}`] : []),
    ...[
      "-cp",
      [...classPath, ...(lombok === null ? [] : [lombok])].join(delimiter),
      "-sourcepath",
      "",
      "-d",
      out,
      ...copies,
    ],
  ];
  const lines: string[] = [];
  const run = await runTool(runtime, `${java.home}/bin/java`, args, (line) => lines.push(line));
  await archive.keep(run?.code === 0);
  if (run === null || run.output.includes("jdk.compiler not found")) throw await noCompilerError(runtime, java);
  if (run.code !== 0)
    return { classes: new Map(), errors: parseErrors(lines, (copy) => sources[copies.indexOf(copy)]) };
  const classes = new Map<string, Uint8Array>();
  for (const path of await listFiles(fs, out)) classes.set(path, await fs.readFile(join(out, path)));
  return { classes, errors: [] };
}

/** The first compilation that succeeds leaves an archive of javac's classes, from which later ones start sooner. */
async function chooseArchive({ fs, processes, random }: Runtime, labHome: string, java: Java) {
  const isTuned = processes.environment.JAVA_TOOL_OPTIONS?.includes("-XX:") === true;
  const key = isTuned ? null : await identifyJava(fs, java.home);
  const archive = `${labHome}/java/javac-${key}.jsa`;
  if (key === null) return noArchive;
  if ((await fs.stat(archive)) !== null)
    return { ...noArchive, flags: [`-XX:SharedArchiveFile=${archive}`, "-Xlog:disable"] };
  const suffix = `.${random.uint32()}`;
  const work = archive + suffix;
  await fs.makeDirectory(dirname(archive));
  const keep = async (isComplete: boolean) => {
    const bytes = isComplete ? await readBytesIfExists(fs, work) : null;
    await fs.remove(work);
    // Java trusts the archive's content, so a power failure must not leave half of it. Windows cannot sync Java's read-only file.
    if (bytes !== null) await replaceFile(fs, archive, bytes, suffix);
  };
  return { flags: [`-XX:ArchiveClassesAtExit=${work}`, "-Xlog:disable"], keep };
}

/** Returns at least one error. */
function parseErrors(lines: readonly string[], findSource: (copy: string) => SourceFile | undefined): CompileError[] {
  const errors: CompileError[] = [];
  let details: string[] = [];
  for (const text of lines) {
    const [, copy = "", line = "0", kind, message = ""] =
      /^(?:(\/.*\.java):(\d+): )?(error|warning|Note): (.*)/.exec(text) ?? [];
    if (kind !== undefined || /^\d+ (error|warning)s?$/.test(text)) details = [];
    else details.push(text);
    if (kind === "error") errors.push({ source: findSource(copy) ?? null, line: Number(line), message, details });
  }
  if (errors.length > 0) return errors;
  const message = lines.find((line) => !line.startsWith("Picked up ")) ?? "javac has ended without a message";
  return [{ source: null, line: 0, message, details: [] }];
}
