/** Checks the Java of this machine, and reads the options for it. */

import type { StormLabError } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { describeJdkInstall, type Java, type JavaFacts, javaMin } from "../../tools/index.ts";
import { apacheJavaError } from "./jar-errors.ts";

/** Splits the options in a variable or a key, as a shell would: blanks within quotes stay, and the quotes go. */
export function parseJavaOptions(text: unknown): string[] {
  const options = typeof text === "string" ? (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []) : [];
  return options.map((option) => option.replaceAll(/"([^"]*)"|'([^']*)'/g, "$1$2"));
}

/**
 * Returns the Java of `facts`. Throws SL-APACHE-JAVA if it is missing, or older than `needed`: by default,
 * what its Storm needs.
 */
export async function requireJava(
  runtime: Runtime,
  { java, javaNeeded }: JavaFacts,
  needed = javaNeeded ?? javaMin,
): Promise<Java> {
  if (typeof java !== "string" && java.version >= needed) return java;
  const storm = javaNeeded === undefined ? "Apache Storm" : "Apache Storm 3";
  const wanted = javaNeeded ?? javaMin;
  const install = await describeJdkInstall(runtime, wanted);
  throw apacheJavaError({
    ...(typeof java === "string"
      ? {
          what: { en: "there is no Java on this machine", zh: "本机没有 Java" },
          why: {
            en: "this needs a Java program, and neither JAVA_HOME, PATH nor the usual folders lead to java",
            zh: "这里需要运行 Java 程序，而 JAVA_HOME、PATH 和常见的安装位置都找不到 java",
          },
        }
      : {
          what: { en: `${storm} needs Java ${wanted}`, zh: `${storm} 需要 Java ${wanted}` },
          why: {
            en: `this machine has Java ${java.version}, and the usual folders have no Java ${wanted} or later`,
            zh: `本机只有 Java ${java.version}，常见的安装位置也没有 Java ${wanted} 或更新的版本`,
          },
        }),
    hint: {
      en: `on a terminal, local and submit offer to download it. Or ${install.en}`,
      zh: `在终端里，local 和 submit 会询问是否替你下载。或者${install.zh}`,
    },
    details: { neededJdk: `${wanted}` },
  });
}

export async function noCompilerError(runtime: Runtime, { home, version }: Java): Promise<StormLabError> {
  const install = await describeJdkInstall(runtime, version);
  return apacheJavaError({
    what: { en: "this machine's Java cannot compile", zh: "本机的 Java 不能编译" },
    why: { en: `${home} is a JRE, and only a JDK has a compiler`, zh: `${home} 是 JRE，而只有 JDK 才带编译器` },
    hint: {
      en: `set JAVA_HOME to a JDK, or: ${install.en}`,
      zh: `把 JAVA_HOME 设为 JDK 的文件夹，或者：${install.zh}`,
    },
  });
}
