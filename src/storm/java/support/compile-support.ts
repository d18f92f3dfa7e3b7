/** Compiles storm-lab's own Java sources for Java 8, with any JDK from 8 on. */
import { defineError, exitCodes, verbatim } from "../../../platform/base/index.ts";
import { delimiter, dirname } from "../../../platform/base/paths.ts";
import { encodeZip, type PackedFile, packFile } from "../../../platform/base/zip-archive.ts";
import { createTemporaryFolder, type FileSystem, listFiles, type Runtime } from "../../../runtime/index.ts";
import { javaMin, runTool } from "../../../tools/index.ts";
import { noCompilerError } from "../jvm.ts";
import { javacJvmOptions } from "../sources/javac.ts";

const compilerClass = "com.sun.tools.javac.Main";

/** Returns the jar. `java`: the path of that program. Throws SL-APACHE-JAVA if it has no compiler, and SL-JAVA-SUPPORT. */
export async function compileSupportJar(
  runtime: Runtime,
  java: string,
  sources: readonly string[],
  classPath: readonly string[],
): Promise<Buffer> {
  const { fs } = runtime;
  const home = dirname(dirname(java));
  await using output = await createTemporaryFolder(runtime, "storm-lab-javac-");
  const args = [
    ...javacJvmOptions,
    ...(await chooseCompiler(fs, home)),
    ...["-encoding", "UTF-8", "-nowarn", "-proc:none", "-Xmaxerrs", "1", "-sourcepath", output.path],
    ...["-cp", classPath.join(delimiter), "-d", output.path, ...sources],
  ];
  const run = await runTool(runtime, java, args);
  if (run === null || run.output.includes(`main class ${compilerClass}`))
    throw await noCompilerError(runtime, { home, version: javaMin });
  if (run.code !== 0) throw compileError(home, run.output);
  const files = new Map<string, PackedFile>();
  for (const path of (await listFiles(fs, output.path)).toSorted())
    files.set(path, packFile(Buffer.from(await fs.readFile(`${output.path}/${path}`))));
  return encodeZip(files);
}

/** The compiler runs as a class, because the Java of a container has it, but lacks the program `javac`. */
async function chooseCompiler(fs: FileSystem, home: string): Promise<string[]> {
  // JDK 8 keeps its compiler in a jar, and its `java` may be that of its folder `jre`.
  for (const tools of [`${home}/lib/tools.jar`, `${dirname(home)}/lib/tools.jar`])
    if ((await fs.stat(tools)) !== null) return ["-cp", tools, compilerClass, "-source", "8", "-target", "8"];
  // `--release` needs this file, which describes the libraries of earlier Javas.
  const hasReleases = (await fs.stat(`${home}/lib/ct.sym`)) !== null;
  return [
    "-cp",
    `${home}/lib`,
    compilerClass,
    ...(hasReleases ? ["--release", "8"] : ["-source", "8", "-target", "8"]),
  ];
}

const compileError = defineError({
  code: "SL-JAVA-SUPPORT",
  meaning: {
    en: "A checkout of storm-lab compiles its own Java classes at their first use. The compiler has refused them.",
    zh: "从源码运行的 storm-lab 会在第一次用到时编译自己的 Java 类。编译器拒绝了它们。",
  },
  hint: {
    en: "set JAVA_HOME to JDK 17 or later; or install a release of storm-lab, which has these classes",
    zh: "把 JAVA_HOME 设为 JDK 17 或更新的版本；或者安装 storm-lab 的发行版，它自带这些类",
  },
  exitCode: exitCodes.preflight,
  describe: (home: string, output: string) => ({
    what: {
      en: `the Java in ${home} cannot compile storm-lab's own classes`,
      zh: `${home} 里的 Java 无法编译 storm-lab 自己的类`,
    },
    why: verbatim(output.split("\n").find((line) => line.includes("error: ")) ?? output),
  }),
});
