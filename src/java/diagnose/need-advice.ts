/** Explains what a program could not reach, and what to do about it. This code is pure. */
import { suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { isLoopback } from "../../runtime/index.ts";
import { allServices, type Service, serviceTitles } from "../../services/index.ts";
import type { JarCommand } from "../jar-errors.ts";
import { describeTarget, failureReasons } from "../needs/connections.ts";
import type { MissingFile, MissingServer, MissingTable, UnmetNeed } from "./unmet-need.ts";

export interface Advice {
  readonly why: Text;
  readonly hint: Text;
}

/** The `--with` value that starts each server. */
const services: Readonly<Record<string, Service>> = {
  ...Object.fromEntries(allServices.map((service) => [serviceTitles[service], service])),
  ZooKeeper: "kafka",
};

export function adviseNeed(need: UnmetNeed, command: JarCommand): Advice {
  if (need.kind === "file") return adviseFile(need);
  if (need.kind === "table") return adviseTable(need);
  if (need.kind === "clientBug") return clientBug;
  return { why: describeServer(need, failureReasons[need.kind]), hint: suggestServer(need, command) };
}

/** Formats the advice for an unmet need as a warning, for a run that continues or has succeeded. */
export function formatNeedWarning(need: UnmetNeed, command: JarCommand): Text {
  const { why, hint } = adviseNeed(need, command);
  return { en: `${why.en}. To fix that, ${hint.en}`, zh: `${why.zh}。办法：${hint.zh}` };
}

/** Appends `sentence`, if there is one, to the reason. */
export function appendSentence(reason: Text, sentence: Text | null): Text {
  if (sentence === null) return reason;
  return {
    en: `${reason.en.replace(/\.$/, "")}. ${sentence.en}`,
    zh: `${reason.zh.replace(/。$/, "")}。${sentence.zh}`,
  };
}

/** Returns the advice for a service that storm-lab does not provide. */
export function adviseOtherService(name: string): Advice {
  return {
    why: {
      en: `the program uses ${name}, which storm-lab does not provide`,
      zh: `程序用到了 ${name}，storm-lab 不提供它`,
    },
    hint: {
      en: `run the program where ${name} can be reached, or take the part that uses it out of the topology`,
      zh: `在能连上 ${name} 的地方运行程序，或者把用到它的部分从 topology 里去掉`,
    },
  };
}

function describeServer(need: MissingServer, reason: Text): Text {
  const target = describeTarget(need);
  const { server } = need;
  const other =
    server === null || server in services
      ? { en: "", zh: "" }
      : { en: `. storm-lab does not provide ${server}`, zh: `。storm-lab 不提供 ${server}` };
  return {
    en: `the program could not connect to ${target.en}: ${reason.en}${other.en}`,
    zh: `程序连不上 ${target.zh}：${reason.zh}${other.zh}`,
  };
}

function suggestServer({ kind, host, server }: MissingServer, command: JarCommand): Text {
  const service = services[server ?? ""];
  if (service === undefined && kind === "blocked")
    return {
      en: `add --allow-host ${host} to the same command, if that server is one that you may use`,
      zh: `如果你可以使用这台服务器，请在同一条命令后加上 --allow-host ${host}`,
    };
  if (service === undefined) return kind === "refused" ? startServer : correctAddress;
  if (kind === "serviceDown")
    return suggest({ en: "{0}   shows its state", zh: "{0}   会显示它的状态" }, "storm-lab status");
  if (kind === "foreignServer")
    return {
      en: `stop your own ${server}, so that storm-lab can start one. To let the program change yours, write its address into the program`,
      zh: `停止你自己的 ${server}，让 storm-lab 另外启动一个。如果允许程序改动你的服务器，请把它的地址写进程序`,
    };
  const option = `--with ${service}`;
  // A check does not start Kafka; it reads from a running broker.
  const startsIt = command === "local" || (command === "check" && service !== "kafka");
  if (kind === "blocked") {
    const starter = command === "local" || command === "check" ? command : "up";
    return {
      en: `add --allow-host ${host} if that server is yours. For storm-lab's own ${server}, add ${option} to ${starter}`,
      zh: `如果那是你自己的服务器，请加上 --allow-host ${host}。要用 storm-lab 的 ${server}，请给 ${starter} 加上 ${option}`,
    };
  }
  if (startsIt)
    return {
      en: `add ${option} to the same command; it starts ${server} on this machine`,
      zh: `在同一条命令后加上 ${option}，它会在本机启动 ${server}`,
    };
  const up = `storm-lab up ${option}`;
  if (host === null || isLoopback(host)) return suggest({ en: "{0}   starts it", zh: "{0}   会启动它" }, up);
  return suggest(
    {
      en: "{0}   starts it on this machine; the program reaches it at localhost",
      zh: "{0}   会在本机启动它；程序用 localhost 就能连上",
    },
    up,
  );
}

function adviseFile({ path, isWritten, sameNameFile }: MissingFile): Advice {
  if (/\.jar![/\\]/.test(path)) return resourceInJar(path.replace(/.*\.jar!/, "").replaceAll("\\", "/"));
  if (isWritten)
    return {
      why: {
        en: `the program could not write ${path}: its folder does not exist`,
        zh: `程序无法写入 ${path}：它所在的文件夹不存在`,
      },
      hint: {
        en: "make that folder, or write a path of this machine into the program",
        zh: "创建这个文件夹，或者在程序里改用本机的路径",
      },
    };
  return {
    why: { en: `the program could not read ${path}: there is no such file`, zh: `程序无法读取 ${path}：没有这个文件` },
    hint:
      sameNameFile === undefined
        ? {
            en: "put the file there, or give the program its right path",
            zh: "把文件放到那里，或者把正确的路径告诉程序",
          }
        : {
            en: `write ${sameNameFile} in place of that path; the project has this file`,
            zh: `把这个路径改成 ${sameNameFile}；项目里有这个文件`,
          },
  };
}

function adviseTable({ database, table }: MissingTable): Advice {
  return {
    why: { en: `the database ${database} has no table ${table}`, zh: `数据库 ${database} 里没有表 ${table}` },
    hint: {
      en: `give --sql a file that creates it, and that begins with: CREATE DATABASE ${database}; USE ${database};`,
      zh: `用 --sql 指定一个创建这张表的文件，并在文件开头写上：CREATE DATABASE ${database}; USE ${database};`,
    },
  };
}

function resourceInJar(name: string): Advice {
  return {
    why: {
      en: `the program opens the resource ${name} as a file, but it is inside the jar`,
      zh: `程序把资源 ${name} 当作文件打开，但它在 jar 里面`,
    },
    hint: {
      en: `read it with getClass().getResourceAsStream("${name}")`,
      zh: `改用 getClass().getResourceAsStream("${name}") 读取`,
    },
  };
}

const startServer: Text = {
  en: "start that server, or correct its address in the program",
  zh: "启动这个服务器，或者改正程序里的地址",
};

const correctAddress: Text = {
  en: "write the address of a server that you can reach into the program",
  zh: "在程序里改用你能访问的服务器地址",
};

const clientBug: Advice = {
  why: {
    en: "the program's ZooKeeper client cannot resolve addresses; version 3.4.14 has that bug since Java 14",
    zh: "程序的 ZooKeeper 客户端解析不了任何地址；3.4.14 版在 Java 14 及以后有这个缺陷",
  },
  hint: {
    en: "name org.apache.zookeeper:zookeeper:3.4.6 as a dependency in pom.xml",
    zh: "在 pom.xml 里添加依赖 org.apache.zookeeper:zookeeper:3.4.6",
  },
};
