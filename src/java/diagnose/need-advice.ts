/** Explains what a program could not reach, and what to do about it. This code is pure. */
import { suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { isLoopback } from "../../runtime/index.ts";
import { allServices, type Service, serviceTitles } from "../../services/index.ts";
import type { JarCommand } from "../jar-errors.ts";
import { describeTarget, failureReasons } from "../needs/connections.ts";
import type { Advice } from "./advice.ts";
import type { MissingFile, MissingServer, MissingTable, UnmetNeed } from "./unmet-need.ts";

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
  return { en: `${why.en}. To fix this, ${hint.en}`, zh: `${why.zh}。解决方法：${hint.zh}` };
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
      zh: `程序使用了 ${name}，但 storm-lab 不提供该服务`,
    },
    hint: {
      en: `run the program where ${name} is reachable, or remove the part of the topology that uses it`,
      zh: `请在能够连接 ${name} 的环境中运行程序，或从 topology 中删除相关部分`,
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
    zh: `程序无法连接 ${target.zh}：${reason.zh}${other.zh}`,
  };
}

function suggestServer({ kind, host, server }: MissingServer, command: JarCommand): Text {
  const service = services[server ?? ""];
  if (service === undefined && kind === "blocked")
    return {
      en: `if you are allowed to use that server, run the command again with --allow-host ${host}`,
      zh: `如果你可以使用这台服务器，请在同一条命令后加上 --allow-host ${host}`,
    };
  if (service === undefined) return kind === "refused" ? startServer : correctAddress;
  if (kind === "serviceDown")
    return suggest({ en: "run `{0}` to check its status", zh: "运行 `{0}` 查看其状态" }, "storm-lab status");
  if (kind === "foreignServer")
    return {
      en:
        `stop your own ${server} so that storm-lab can start one. To let the program modify your server instead, put its ` +
        "address in the program",
      zh: `停止你自己的 ${server}，让 storm-lab 另外启动一个。如果允许程序改动你的服务器，请把它的地址写进程序`,
    };
  const option = `--with ${service}`;
  // A check does not start Kafka; it reads from a running broker.
  const startsIt = command === "local" || (command === "check" && service !== "kafka");
  if (kind === "blocked") {
    const starter = command === "local" || command === "check" ? command : "up";
    return {
      en: `add --allow-host ${host} if that server is yours. To use the ${server} that storm-lab provides, add ${option} to ${starter}`,
      zh: `如果那是你自己的服务器，请加上 --allow-host ${host}。要用 storm-lab 的 ${server}，请给 ${starter} 加上 ${option}`,
    };
  }
  if (startsIt)
    return {
      en: `run the command again with ${option} to start ${server} on this machine`,
      zh: `请加上 ${option} 重新运行命令，以在本机启动 ${server}`,
    };
  const up = `storm-lab up ${option}`;
  if (host === null || isLoopback(host))
    return suggest({ en: "run `{0}` to start it", zh: "运行 `{0}` 启动该服务" }, up);
  return suggest(
    {
      en: "run `{0}` to start it on this machine; the program can then reach it at localhost",
      zh: "运行 `{0}` 在本机启动该服务，之后程序即可通过 localhost 连接",
    },
    up,
  );
}

function adviseFile({ path, isWritten, sameNameFile }: MissingFile): Advice {
  if (/\.jar![/\\]/.test(path)) return resourceInJar(path.replace(/.*\.jar!/, "").replaceAll("\\", "/"));
  if (isWritten)
    return {
      why: {
        en: `the program could not write ${path}: the parent folder does not exist`,
        zh: `程序无法写入 ${path}：所在文件夹不存在`,
      },
      hint: {
        en: "create that folder, or change the program to use a path on this machine",
        zh: "创建这个文件夹，或者在程序里改用本机的路径",
      },
    };
  return {
    why: { en: `the program could not read ${path}: the file does not exist`, zh: `程序无法读取 ${path}：文件不存在` },
    hint:
      sameNameFile === undefined
        ? {
            en: "put the file at that path, or correct the path in the program",
            zh: "请将文件放到该路径，或为程序指定正确的路径",
          }
        : {
            en: `replace that path with ${sameNameFile}, which exists in the project`,
            zh: `请将该路径改为项目中已有的 ${sameNameFile}`,
          },
  };
}

function adviseTable({ database, table }: MissingTable): Advice {
  return {
    why: { en: `table ${table} does not exist in database ${database}`, zh: `数据库 ${database} 中不存在表 ${table}` },
    hint: {
      en: `use --sql with a file that creates the table and starts with: CREATE DATABASE ${database}; USE ${database};`,
      zh: `用 --sql 指定一个创建这张表的文件，并在文件开头写上：CREATE DATABASE ${database}; USE ${database};`,
    },
  };
}

function resourceInJar(name: string): Advice {
  return {
    why: {
      en: `the program opens resource ${name} as a file, but the resource is inside the jar`,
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
  en: "change the program to use the address of a server that you can reach",
  zh: "在程序里改用你能访问的服务器地址",
};

const clientBug: Advice = {
  why: {
    en: "the program's ZooKeeper client cannot resolve addresses, which is a bug in version 3.4.14 on Java 14 and later",
    zh: "程序的 ZooKeeper 客户端无法解析地址；这是 3.4.14 版在 Java 14 及更高版本上的缺陷",
  },
  hint: {
    en: "add org.apache.zookeeper:zookeeper:3.4.6 as a dependency in pom.xml",
    zh: "在 pom.xml 里添加依赖 org.apache.zookeeper:zookeeper:3.4.6",
  },
};
