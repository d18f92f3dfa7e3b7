/** Runs javac (JDK 8 or later) on a user's sources or on storm-lab's own. */
import type { StormLabError } from "../../platform/base/index.ts";
import { delimiter, dirname } from "../../platform/base/paths.ts";
import { createTemporaryFolder, type FileSystem, listFiles, type Runtime } from "../../runtime/index.ts";
import { apacheJavaError, describeJdkInstall, type Java, runTool } from "../index.ts";
import { listShortLivedOptions } from "./jvm-options.ts";

export interface JavacJob {
  /** The paths of files in UTF-8. No other source is compiled. */
  readonly sources: readonly string[];
  readonly classPath: readonly string[];
  /** The target Java release, or null for the compiler's own version. */
  readonly release: number | null;
  readonly options: readonly string[];
  /** Options of the Java that runs the compiler. Default: none. */
  readonly jvmOptions?: readonly string[];
  /** A resident compiler to try first. Default: none. */
  readonly resident?: ResidentCompile | undefined;
}

export interface JavacCall {
  /** The path of the `java` executable. */
  readonly java: string;
  readonly jvmOptions: readonly string[];
  /** The compiler's own arguments. */
  readonly args: readonly string[];
}

export interface JavacResult {
  readonly code: number;
  readonly output: string;
}

/** Compiles with a resident javac. A null result means that the caller must start its own compiler. */
export type ResidentCompile = (call: JavacCall) => Promise<JavacResult | null>;

export interface JavacRun {
  /** The files by their paths in a jar, sorted. Null means that the compiler has failed. */
  readonly classes: ReadonlyMap<string, Uint8Array> | null;
  /** What the compiler has printed, in English. */
  readonly lines: readonly string[];
}

/** The compiler is started by class name, because a container's Java has the class but no `javac` executable. */
export const compilerClass = "com.sun.tools.javac.Main";
const plainOutput = [
  "-Duser.language=en",
  ...["file", "stderr", "sun.stderr"].map((name) => `-D${name}.encoding=UTF-8`),
];

/** Compiles the sources. Throws SL-APACHE-JAVA if this Java has no compiler. */
export async function runJavac(
  runtime: Runtime,
  java: Java,
  { sources, classPath, release, options, jvmOptions = [], resident }: JavacJob,
): Promise<JavacRun> {
  const { fs } = runtime;
  await using output = await createTemporaryFolder(runtime, "storm-lab-javac-");
  const program = `${java.home}/bin/java`;
  const { start, target } = await chooseCompiler(fs, java.home, release);
  const flags = [...listShortLivedOptions(runtime.processes.environment), ...plainOutput, ...jvmOptions];
  const args = [
    ...target,
    ...["-encoding", "UTF-8", "-nowarn", ...options, "-sourcepath", output.path],
    ...["-cp", classPath.join(delimiter), "-d", output.path, ...sources],
  ];
  const result = await resident?.({ java: program, jvmOptions: flags, args });
  const lines: string[] = result?.output.match(/[^\r\n]+/g) ?? [];
  const run = result ?? (await runTool(runtime, program, [...flags, ...start, ...args], (line) => lines.push(line)));
  if (
    run === null ||
    run.output.includes("jdk.compiler not found") ||
    run.output.includes(`main class ${compilerClass}`)
  )
    throw await noCompilerError(runtime, java);
  if (run.code !== 0) return { classes: null, lines };
  const classes = new Map<string, Uint8Array>();
  for (const path of (await listFiles(fs, output.path)).toSorted())
    classes.set(path, await fs.readFile(`${output.path}/${path}`));
  return { classes, lines };
}

/** Returns the `java` arguments that start the compiler, and the compiler's arguments for this release. */
async function chooseCompiler(fs: FileSystem, home: string, release: number | null) {
  const target = release === null ? [] : ["-source", `${release}`, "-target", `${release}`];
  // JDK 8 keeps its compiler in tools.jar, and `home` may be its `jre` subfolder.
  for (const tools of [`${home}/lib/tools.jar`, `${dirname(home)}/lib/tools.jar`])
    if ((await fs.stat(tools)) !== null) return { start: ["-cp", tools, compilerClass], target };
  // `--release` needs this file, which describes the libraries of earlier Javas.
  const usesRelease = release !== null && (await fs.stat(`${home}/lib/ct.sym`)) !== null;
  const isModular = (await fs.stat(`${home}/lib/modules`)) !== null;
  const start = isModular ? ["-m", `jdk.compiler/${compilerClass}`] : ["-cp", `${home}/lib`, compilerClass];
  return { start, target: usesRelease ? ["--release", `${release}`] : target };
}

async function noCompilerError(runtime: Runtime, { home, version }: Java): Promise<StormLabError> {
  const install = await describeJdkInstall(runtime, version);
  return apacheJavaError({
    what: { en: "the Java installation on this machine has no compiler", zh: "本机的 Java 不含编译器" },
    why: { en: `${home} is a JRE, and only a JDK has a compiler`, zh: `${home} 是 JRE，而只有 JDK 才带编译器` },
    hint: {
      en: `set JAVA_HOME to a JDK, or install one: ${install.en}`,
      zh: `请将 JAVA_HOME 设为 JDK 所在的文件夹，或安装 JDK：${install.zh}`,
    },
  });
}
