/** Checks that this machine has a suitable Java. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { describeJdkInstall } from "./install-java.ts";
import { type Java, type JavaFacts, javaMin } from "./java.ts";

export const apacheJavaError = defineError({
  code: "SL-APACHE-JAVA",
  meaning: {
    en: "Apache's servers and topologies in a jar need Java, but this machine or the cluster has no suitable Java.",
    zh: "Apache 自己的服务器和 jar 里的程序需要 Java，而这台机器或集群上没有可用的 Java。",
  },
  hint: {
    en: "Install JDK 17 with the command that the error shows, or set JAVA_HOME.",
    zh: "用错误里给出的命令安装 JDK 17，或设置 JAVA_HOME。",
  },
  exitCode: exitCodes.preflight,
});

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
            en: "Java is required, but java is not in JAVA_HOME, on the PATH or in the usual folders",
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
