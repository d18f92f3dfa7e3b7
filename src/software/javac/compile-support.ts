/** Compiles storm-lab's own Java sources for Java 8, with any JDK from 8 on. */
import { defineError, exitCodes, verbatim } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import { encodeZip, packFile } from "../../platform/base/zip-archive.ts";
import type { Runtime } from "../../runtime/index.ts";
import { javaMin } from "../index.ts";
import { runJavac } from "./run-javac.ts";

/**
 * Returns the jar. `java`: the path of the `java` executable. Throws SL-APACHE-JAVA if it has no compiler, and
 * SL-JAVA-SUPPORT.
 */
export async function compileSupportJar(
  runtime: Runtime,
  java: string,
  sources: readonly string[],
  classPath: readonly string[],
): Promise<Buffer> {
  const home = dirname(dirname(java));
  const job = { sources, classPath, release: 8, options: ["-proc:none", "-Xmaxerrs", "1"] };
  const { classes, lines } = await runJavac(runtime, { home, version: javaMin }, job);
  if (classes === null) throw compileError(home, lines.join("\n"));
  return encodeZip(new Map([...classes].map(([path, bytes]) => [path, packFile(Buffer.from(bytes))])));
}

const compileError = defineError({
  code: "SL-JAVA-SUPPORT",
  meaning: {
    en: "When run from a source checkout, storm-lab compiles its Java classes on first use. That compilation failed.",
    zh: "从源码运行时，storm-lab 会在首次使用时编译自带的 Java 类，但此次编译失败。",
  },
  hint: {
    en: "set JAVA_HOME to JDK 17 or later, or install a storm-lab release, which includes these classes",
    zh: "把 JAVA_HOME 设为 JDK 17 或更新的版本；或者安装 storm-lab 的发行版，它自带这些类",
  },
  exitCode: exitCodes.preflight,
  describe: (home: string, output: string) => ({
    what: {
      en: `the Java in ${home} cannot compile storm-lab's own classes`,
      zh: `${home} 中的 Java 无法编译 storm-lab 自带的类`,
    },
    why: verbatim(output.split("\n").find((line) => line.includes("error: ")) ?? output),
  }),
});
