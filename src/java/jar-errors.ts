/** The errors of a jar and of the program in it. */

import {
  apacheHomeError,
  defineError,
  exitCodes,
  findNearest,
  formatProgramWords,
  formatUnsetCommand,
  quoteTypedArg,
  type StormLabError,
  suggest,
  suggestCommand,
} from "../platform/base/index.ts";
import { basename } from "../platform/base/paths.ts";
import { apacheJavaError } from "../software/index.ts";
import { fluxMainClass } from "./bridge/flux.ts";

export type JarCommand = "submit" | "local" | "check" | "run";

/** Spring Boot and web archives keep their classes in a folder, where only their own class loader finds them. */
const nestedClass = /^(BOOT|WEB)-INF\.classes\./;

/**
 * Returns the class that the user names. `rest`: the command's arguments after the jar.
 * Throws SL-JAR-CLASS if there is none.
 */
export function requireClass(
  command: JarCommand,
  jar: string,
  rest: readonly string[],
  classes: ReadonlySet<string>,
): string {
  const [mainClass] = rest;
  const isLoadable = mainClass !== undefined && classes.has(mainClass) && !nestedClass.test(mainClass);
  if (!isLoadable && [...classes].some((name) => nestedClass.test(name))) throw nestedClassesError(jar);
  if (mainClass === undefined || mainClass.startsWith("-")) throw classNotFoundError(command, jar, rest, classes);
  if (classes.has(mainClass) || mainClass === fluxMainClass) return mainClass;
  const hasPackage = mainClass.includes(".");
  // Treat a word such as word-count as a topology name, even if it resembles a bolt's class, unless no main class can
  // be guessed. In that case, suggest the similar class.
  const isArgument =
    !hasPackage &&
    !/^[A-Z][\w$]*$/.test(mainClass) &&
    (guessMainClass(classes) !== undefined || suggestClass(mainClass, classes) === undefined);
  if (isArgument) throw classNotFoundError(command, jar, rest, classes);
  // `submit` accepts a qualified class name that is not in the jar, because the class may be part of Storm.
  if (command !== "submit" || !hasPackage) throw wrongClassError(command, jar, rest, classes);
  return mainClass;
}

export const jarClassError = defineError({
  code: "SL-JAR-CLASS",
  meaning: {
    en: "The class that submits the topology was not specified or is not in the jar.",
    zh: "没有指定提交 topology 的主类，或 jar 里没有这个类。",
  },
  hint: {
    en: "Specify the fully qualified class name after the jar: `storm-lab submit APP.jar org.example.WordCountTopology`.",
    zh: "请在 jar 之后指定完整的类名：`storm-lab submit APP.jar org.example.WordCountTopology`。",
  },
  exitCode: exitCodes.usage,
});

function nestedClassesError(jar: string): StormLabError {
  const file = basename(jar);
  return jarClassError({
    what: {
      en: `${file} is packaged for Spring Boot or a web server, not for Storm`,
      zh: `${file} 是为 Spring Boot 或 Web 服务器打包的，Storm 无法使用`,
    },
    why: {
      en: "its classes and libraries are under BOOT-INF or WEB-INF, where Storm does not look for them",
      zh: "其中的类和库位于 BOOT-INF 或 WEB-INF 下，Storm 不会在这些位置查找",
    },
    hint: {
      en: "specify the project folder instead of the jar, or package it with maven-shade-plugin instead of spring-boot-maven-plugin",
      zh: "请改为指定项目文件夹，或用 maven-shade-plugin 代替 spring-boot-maven-plugin 打包",
    },
  });
}

function classNotFoundError(
  command: JarCommand,
  jar: string,
  args: readonly string[],
  classes: ReadonlySet<string>,
): StormLabError {
  const file = basename(jar);
  return jarClassError({
    what: { en: `no main class was specified for ${file}`, zh: `未指定 ${file} 的主类` },
    why: {
      en: "a jar contains many classes, so the one that submits the topology must be specified after the jar and before its arguments",
      zh: "jar 中包含多个类，必须在 jar 之后、程序参数之前指定提交 topology 的类",
    },
    hint: suggestCommand(formatCommand(command, [jar, guessMainClass(classes) ?? "CLASS"], args)),
  });
}

export function wrongClassError(
  command: JarCommand,
  jar: string,
  [mainClass = "", ...args]: readonly string[],
  classes: ReadonlySet<string>,
): StormLabError {
  const file = basename(jar);
  const meant = suggestClass(mainClass, classes) ?? guessMainClass(classes);
  return jarClassError({
    what: { en: `class ${mainClass} was not found in ${file}`, zh: `${file} 中未找到类 ${mainClass}` },
    why: { en: "the class name is incorrect or is missing its package", zh: "类名有误，或缺少包名" },
    hint:
      meant === undefined
        ? {
            en: `run \`jar tf ${quoteTypedArg(jar)}\` to list the contents of the jar`,
            zh: `运行 \`jar tf ${quoteTypedArg(jar)}\` 查看 jar 的内容`,
          }
        : suggestCommand(formatCommand(command, [jar, meant], args)),
  });
}

export const jarFailedError = defineError({
  code: "SL-JAR-FAILED",
  meaning: {
    en: "A Java program exited with an error. The Java output shows the cause.",
    zh: "Java 程序出错退出了，原因见 Java 的输出。",
  },
  hint: {
    en: "Read the first exception in the output. If the program needs arguments, pass them after the class name.",
    zh: "查看输出里的第一个异常。如果程序需要参数，请写在类名后面。",
  },
  exitCode: exitCodes.refused,
});

/**
 * Explains a dropped submission. Like Storm's nimbus, ours closes the connection on an oversized call without giving a
 * reason.
 */
export function submissionBrokenError(callBytesMax: number): StormLabError {
  const limit = `${Math.round(callBytesMax / 1024)} kB (nimbus.thrift.max_buffer_size)`;
  return jarFailedError({
    what: {
      en: "nimbus closed the connection while receiving the topology",
      zh: "nimbus 在接收 topology 时断开了连接",
    },
    why: {
      en: `the topology is probably too large: its spouts, bolts and configuration are limited to ${limit}`,
      zh: `topology 很可能太大：它的 spout、bolt 和配置最多只能占 ${limit}`,
    },
    hint: {
      en: "load large data in open or prepare, not in a constructor",
      zh: "请在 open 或 prepare 中加载大量数据，不要在构造函数中加载",
    },
  });
}

/** Where the nodes get their Java: from this machine, from a copy in a container image, or from each host. */
export type JavaSource = "local" | "image" | "host";

/** The error for a cluster whose nodes have no suitable Java. `versions` describes each node's Java. */
export function noJavaOnNodesError(versions: string, source: JavaSource): StormLabError {
  const hints = {
    local: suggest(
      {
        en: "the supervisors cannot find the Java that this terminal uses; run `{0}` to see how to restart them",
        zh: "supervisor 找不到当前终端使用的 Java；运行 `{0}` 查看重启 supervisor 的命令",
      },
      "storm-lab doctor",
    ),
    image: suggest(
      {
        en: "install Java on this machine (for example, the openjdk-17-jre-headless package), then run `{0}`",
        zh: "请在本机安装 Java（例如 openjdk-17-jre-headless 软件包），然后运行 `{0}`",
      },
      "storm-lab up",
    ),
    host: {
      en: "unpack JDK 17 into ~/.jdks on the nodes and wait a minute, or ask the cluster owner to submit with --fetch-jdk",
      zh: "把 JDK 17 解压到各节点的 ~/.jdks，集群一分钟内就会发现。也可以请集群的所有者用 --fetch-jdk 提交一次",
    },
  };
  return apacheJavaError({
    what: { en: "no node in this cluster can run Java topologies", zh: "这个集群没有能运行 Java topology 的节点" },
    why: { en: `Java 17 or later is required (${versions})`, zh: `需要 Java 17 或更新的版本（${versions}）` },
    hint: hints[source],
  });
}

/** Formats a command for a hint. The program's options go after `--`, so that storm-lab does not parse them. */
export function formatCommand(command: JarCommand, program: readonly string[], args: readonly string[]): string {
  return `storm-lab ${command} ${formatProgramWords(program, args)}`;
}

/** The error for an Apache Storm that is too old. `home` is the folder from STORM_HOME or `--storm-home`. */
export function stormTooOldError(
  home: string,
  version: string,
  environment: Readonly<Record<string, string | undefined>>,
): StormLabError {
  const unset = formatUnsetCommand("STORM_HOME", environment);
  return apacheHomeError({
    what: {
      en: `Apache Storm ${version} is too old to run a jar here`,
      zh: `Apache Storm ${version} 太旧，无法在这里运行 jar`,
    },
    why: {
      en: `STORM_HOME or --storm-home points to ${home}, but storm-lab requires Storm 2 or later`,
      zh: `STORM_HOME 或 --storm-home 指向 ${home}，而 storm-lab 需要 Storm 2 或更新的版本`,
    },
    hint: suggest(
      {
        en: "run `{0}` and omit --storm-home, so that storm-lab downloads the right Storm version",
        zh: "请运行 `{0}` 并去掉 --storm-home，storm-lab 会自动获取合适版本的 Storm",
      },
      unset,
    ),
  });
}

/** Finds the class with the most similar name in any package, or else the one with the most similar full name. */
function suggestClass(className: string, classes: ReadonlySet<string>): string | undefined {
  const findSimilar = (name: string, candidates: readonly string[]) =>
    findNearest(name, candidates, Math.max(1, Math.floor(name.length / 5)));
  const simple = findSimilar(getSimpleName(className), [...classes].map(getSimpleName));
  const named = [...classes].filter((name) => getSimpleName(name) === simple);
  return findSimilar(className, named) ?? named[0] ?? findSimilar(className, [...classes]) ?? undefined;
}

/** Finds a class with a typical name for a program that submits a topology. */
function guessMainClass(classes: ReadonlySet<string>): string | undefined {
  return [...classes].find((name) => /(Topology|Main)$/.test(name));
}

function getSimpleName(name: string): string {
  return name.slice(name.lastIndexOf(".") + 1);
}

export const jarError = defineError({
  code: "SL-JAR",
  meaning: { en: "The file is not a jar, or it is damaged.", zh: "指定的文件不是 jar，或已经损坏。" },
  hint: {
    en: "rebuild the jar, for example with `mvn package`, and specify its path",
    zh: "请重新构建（例如运行 `mvn package`），然后指定 jar 的路径",
  },
});
