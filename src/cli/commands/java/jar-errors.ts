/** The errors of a jar and of the program in it. */
import { basename } from "node:path";
import { exitCodes, nearestWord, StormLabError, shellWord } from "../../../base/index.ts";

/** Options and their flags. The names are those of CommandInput. */
const forJarsAlone = {
  stormHome: "--storm-home",
  jars: "--jars",
  artifacts: "--artifacts",
  artifactRepositories: "--artifactRepositories",
} as const;

/** Throws SL-COMMAND-VALUE for an option that works only with a jar. */
export function refuseJarsOptions(options: Readonly<Record<string, unknown>>, file: string): void {
  for (const [option, flag] of Object.entries(forJarsAlone)) {
    if (options[option] === undefined) continue;
    throw new StormLabError({
      code: "SL-COMMAND-VALUE",
      what: { en: `${flag} works only with a jar`, zh: `${flag} 只用于 jar` },
      why: { en: `${basename(file)} is not a Java topology`, zh: `${basename(file)} 不是 Java topology` },
      hint: {
        en: "leave it out; submit uploads the imports of a TypeScript topology and its folder resources/",
        zh: "去掉它；TypeScript topology 导入的文件和 resources/ 文件夹会随它一起上传",
      },
      exitCode: exitCodes.usage,
    });
  }
}

/** `option` is a name of CommandInput. */
export function notForJars(option: string): StormLabError {
  const flag = `--${option.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  return new StormLabError({
    code: "SL-COMMAND-VALUE",
    what: { en: `${flag} does not work with a jar`, zh: `${flag} 对 jar 不起作用` },
    why: {
      en: "the Java program in it names its topology and submits it by itself",
      zh: "jar 里的 Java 程序自己给 topology 取名并提交",
    },
    hint: {
      en: `leave it out; if it is an option of your program, write it at the end, after two dashes: -- ${flag}`,
      zh: `去掉它；如果它是你的程序自己的选项，把它写在最后、两个短横线之后：-- ${flag}`,
    },
    exitCode: exitCodes.usage,
  });
}

type JarCommand = "submit" | "local";

/** Returns the class that the user names. Throws SL-JAR-CLASS if there is none, and SL-JAR-STORM if the jar contains Storm. */
export function requireClass(
  command: JarCommand,
  jar: string,
  mainClass: string | undefined,
  classes: ReadonlySet<string>,
): string {
  if (mainClass === undefined || mainClass.startsWith("-")) throw noClass(command, jar, classes);
  if (classes.has("org.apache.storm.Config")) throw stormInside(jar);
  // On a cluster the class may also be one of Storm's own.
  if (command === "local" && !classes.has(mainClass)) throw wrongClass(command, jar, mainClass, classes);
  return mainClass;
}

function noClass(command: JarCommand, jar: string, classes: ReadonlySet<string>): StormLabError {
  const file = basename(jar);
  return new StormLabError({
    code: "SL-JAR-CLASS",
    what: { en: `the command does not say which class of ${file} to run`, zh: `没有写明运行 ${file} 的哪个类` },
    why: {
      en: "a jar has many classes; one of them submits the topology",
      zh: "jar 里有很多类，其中一个负责提交 topology",
    },
    hint: `storm-lab ${command} ${shellWord(jar)} ${likelyClass(classes) ?? "CLASS"}`,
    exitCode: exitCodes.usage,
  });
}

export function wrongClass(
  command: JarCommand,
  jar: string,
  mainClass: string,
  classes: ReadonlySet<string>,
): StormLabError {
  const file = basename(jar);
  const meant = meantClass(mainClass, classes);
  return new StormLabError({
    code: "SL-JAR-CLASS",
    what: { en: `${file} has no class ${mainClass}`, zh: `${file} 里没有类 ${mainClass}` },
    why: { en: "its name is wrong, or its package is missing", zh: "类名写错了，或缺少包名" },
    hint:
      meant === undefined
        ? { en: `jar tf ${shellWord(jar)} lists what is in it`, zh: `jar tf ${shellWord(jar)} 会列出其中的内容` }
        : `storm-lab ${command} ${shellWord(jar)} ${meant}`,
    exitCode: exitCodes.usage,
  });
}

/** `code` is null if a signal ended the program. */
export function programFailed(jar: string, mainClass: string, code: number | null): StormLabError {
  const how =
    code === null
      ? { en: "was ended by a signal", zh: "被信号结束" }
      : { en: `ended with exit code ${code}`, zh: `以退出码 ${code} 结束` };
  return new StormLabError({
    code: "SL-JAR-FAILED",
    what: { en: `${mainClass} of ${basename(jar)} ${how.en}`, zh: `${basename(jar)} 的 ${mainClass} ${how.zh}` },
    why: { en: "Java's own message is above", zh: "原因见上面 Java 的输出" },
    hint: {
      en: "correct the program or its arguments; add missing classes with --jars or --artifacts",
      zh: "改正程序或它的参数；缺少的类用 --jars 或 --artifacts 添加",
    },
    exitCode: exitCodes.refused,
  });
}

/** Nimbus ends the connection of a call that is too long, as Storm's does. So the program learns no reason. */
export function submissionBroken(callBytesMax: number): StormLabError {
  const limit = `${Math.round(callBytesMax / 1024)} kB (nimbus.thrift.max_buffer_size)`;
  return new StormLabError({
    code: "SL-JAR-FAILED",
    what: { en: "nimbus closed the connection while it got the topology", zh: "nimbus 在接收 topology 时断开了连接" },
    why: {
      en: `the topology is probably too large: its spouts, bolts and conf may take ${limit}`,
      zh: `topology 很可能太大：它的 spout、bolt 和配置最多只能占 ${limit}`,
    },
    hint: {
      en: "load large data in open or prepare, not in a constructor; storm-lab logs nimbus   shows the size",
      zh: "在 open 或 prepare 里加载大的数据，不要在构造函数里；storm-lab logs nimbus   会显示大小",
    },
    exitCode: exitCodes.refused,
  });
}

/** `versions`: which Java each node has. `isInContainers`: the nodes have this machine's Java. */
export function noJavaThere(versions: string, isInContainers: boolean): StormLabError {
  return new StormLabError({
    code: "SL-APACHE-JAVA",
    what: { en: "no node of this cluster can run Java topologies", zh: "这个集群没有能运行 Java topology 的节点" },
    why: { en: `they need Java 17 or later (${versions})`, zh: `需要 Java 17 或更新的版本（${versions}）` },
    hint: isInContainers
      ? {
          en: "install Java on this machine, such as the package openjdk-17-jre-headless; then run storm-lab up",
          zh: "在本机安装 Java，例如软件包 openjdk-17-jre-headless，再运行 storm-lab up",
        }
      : {
          en: "install Java on a node, such as the package openjdk-17-jre-headless; the cluster notices it within a minute",
          zh: "在节点上安装 Java，例如软件包 openjdk-17-jre-headless；集群一分钟内就会发现",
        },
    exitCode: exitCodes.preflight,
  });
}

function stormInside(jar: string): StormLabError {
  return new StormLabError({
    code: "SL-JAR-STORM",
    what: { en: `${basename(jar)} contains Apache Storm itself`, zh: `${basename(jar)} 里包含 Apache Storm 本身` },
    why: { en: "workers have Storm already, and do not start with two", zh: "worker 已有 Storm，有两份就无法启动" },
    hint: {
      en: "write <scope>provided</scope> for Storm in pom.xml, and build the jar again",
      zh: "在 pom.xml 里给 Storm 写上 <scope>provided</scope>，再重新构建 jar",
    },
    exitCode: exitCodes.usage,
  });
}

/** Finds a class with the same name in another package, or else the most similar name. */
function meantClass(wanted: string, classes: ReadonlySet<string>): string | undefined {
  const simple = simpleName(wanted);
  const all = [...classes];
  const same = all.find((name) => simpleName(name).toLowerCase() === simple.toLowerCase());
  return same ?? nearestWord(wanted, all, Math.max(1, Math.floor(wanted.length / 5))) ?? undefined;
}

/** Finds a class with a typical name for a program that submits a topology. */
function likelyClass(classes: ReadonlySet<string>): string | undefined {
  return [...classes].find((name) => /(Topology|Main)$/.test(name));
}

function simpleName(name: string): string {
  return name.slice(name.lastIndexOf(".") + 1);
}
