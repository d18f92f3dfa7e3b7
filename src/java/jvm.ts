/** Checks the Java of this machine, and reads the options for it. */

import type { StormLabError } from "../platform/base/index.ts";
import type { Runtime } from "../runtime/index.ts";
import { apacheJavaError, describeJdkInstall, type Java } from "../software/index.ts";

/** Splits a string of JVM options as a shell would, preserving quoted spaces and removing the quotes. */
export function parseJavaOptions(text: unknown): string[] {
  const options = typeof text === "string" ? (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []) : [];
  return options.map((option) => option.replaceAll(/"([^"]*)"|'([^']*)'/g, "$1$2"));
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
