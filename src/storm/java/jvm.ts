/** Checks the Java of this machine, and reads the options for it. */
import { type Java, type JavaFacts, javaMin } from "../../../provision/index.ts";
import { exitCodes, StormLabError } from "../../platform/base/index.ts";

/** Splits the options in a variable or a key, as a shell would: blanks within quotes stay, and the quotes go. */
export function parseJavaOptions(text: unknown): string[] {
  const options = typeof text === "string" ? (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []) : [];
  return options.map((option) => option.replaceAll(/"([^"]*)"|'([^']*)'/g, "$1$2"));
}

/** Returns Java's folder. Throws SL-APACHE-JAVA if Java is missing, or too old for Storm 3. */
export function requireJavaHome(facts: JavaFacts): string {
  return requireJava(facts).home;
}

export function noCompilerError({ home }: Java): StormLabError {
  return new StormLabError({
    code: "SL-APACHE-JAVA",
    what: { en: "this machine's Java cannot compile", zh: "本机的 Java 不能编译" },
    why: { en: `${home} is a JRE, and only a JDK has a compiler`, zh: `${home} 是 JRE，而只有 JDK 才带编译器` },
    hint: { en: "install a JDK", zh: "安装 JDK" },
    exitCode: exitCodes.preflight,
  });
}

export function requireJava({ java, javaNeeded }: JavaFacts): Java {
  if (typeof java !== "string" && java.version >= (javaNeeded ?? 0)) return java;
  const needed = javaNeeded ?? javaMin;
  throw new StormLabError({
    code: "SL-APACHE-JAVA",
    ...(typeof java === "string"
      ? {
          what: { en: "there is no Java on this machine", zh: "本机没有 Java" },
          why: {
            en: "this needs a Java program, and neither JAVA_HOME nor PATH leads to java",
            zh: "这里需要运行 Java 程序，而 JAVA_HOME 和 PATH 都找不到 java",
          },
        }
      : {
          what: { en: `Apache Storm 3 needs Java ${needed}`, zh: `Apache Storm 3 需要 Java ${needed}` },
          why: { en: `this machine has Java ${java.version}`, zh: `本机只有 Java ${java.version}` },
        }),
    hint: {
      en: `install Java ${needed}, such as the package openjdk-${needed}-jre-headless; or set JAVA_HOME`,
      zh: `安装 Java ${needed}，例如软件包 openjdk-${needed}-jre-headless；或设置 JAVA_HOME`,
    },
    exitCode: exitCodes.preflight,
  });
}
