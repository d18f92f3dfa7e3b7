/** The errors of starting and using services. */
import {
  defineError,
  exitCodes,
  listPortsCommand,
  type StormLabError,
  suggest,
  verbatim,
} from "../platform/base/index.ts";
import type { Text } from "../platform/i18n/index.ts";
import { getService, type Service } from "./index.ts";

export const serviceMissingError = defineError({
  code: "SL-SERVICE-MISSING",
  meaning: {
    en: "A machine lacks the Redis, MySQL or Java that a service needs. storm-lab downloads the servers only for Linux on x64.",
    zh: "某台机器缺少服务所需的 Redis、MySQL 或 Java。storm-lab 只能为 x64 上的 Linux 下载这些服务器。",
  },
  hint: { en: "Install it with the command that the error shows.", zh: "用错误里给出的命令安装它。" },
  exitCode: exitCodes.preflight,
  /** `host` defaults to this machine. */
  describe: (products: readonly string[], programs: readonly string[], hint: Text, host?: string) => ({
    what: {
      en: `${products.join(", ")} ${products.length > 1 ? "are" : "is"} not installed on ${host ?? "this machine"}`,
      zh: `${host === undefined ? "本机" : `${host} 上`}没有安装 ${products.join("、")}`,
    },
    why: {
      en: `storm-lab needs ${programs.join(", ")}, which neither PATH nor the usual folders have`,
      zh: `storm-lab 需要程序 ${programs.join("、")}，而 PATH 和常见的安装位置都没有`,
    },
    hint,
  }),
});

export const mysqlDataError = defineError({
  code: "SL-SERVICE-DATA",
  meaning: {
    en: "The server that has written the cluster's MySQL data is no longer installed. MariaDB and MySQL cannot read each other's files.",
    zh: "写入集群 MySQL 数据的那个服务器已经不在了。MariaDB 和 MySQL 无法读取对方的文件。",
  },
  hint: {
    en: "Install that server again. Or move the data folder away, to start with an empty database.",
    zh: "重新安装那个服务器。或者把数据文件夹移走，从空数据库开始。",
  },
  exitCode: exitCodes.preflight,
  describe: (folder: string, product: string) => ({
    what: {
      en: `the data in ${folder} need ${product}, which is missing`,
      zh: `${folder} 里的数据需要 ${product}，但找不到它`,
    },
    why: { en: "MariaDB and MySQL cannot read each other's files", zh: "MariaDB 和 MySQL 无法读取对方的文件" },
  }),
});

export const servicePortError = defineError({
  code: "SL-SERVICE-PORT",
  meaning: {
    en: "The port of Kafka, its ZooKeeper, Redis or MySQL is taken by a program that does not answer like that server.",
    zh: "Kafka、它的 ZooKeeper、Redis 或 MySQL 的端口被别的程序占用，而那个程序的应答不像这种服务器。",
  },
  hint: { en: "Stop that program, or repair that server.", zh: "结束那个程序，或修好那台服务器。" },
  exitCode: exitCodes.conflict,
  /** `ownService` is set if storm-lab has this port for that service, whose server may be stopped. */
  describe: (title: string, address: string, ownService?: Service) => ({
    what: {
      en: `a program listens at ${address}, but does not answer like a working ${title}`,
      zh: `有程序在监听 ${address}，但它的应答不像正常工作的 ${title}`,
    },
    why: {
      en: `your programs expect ${title} at this port, so storm-lab does not start another one`,
      zh: `你的程序会到这个端口找 ${title}，所以 storm-lab 不会再启动一个`,
    },
    hint:
      ownService === undefined
        ? suggest(
            {
              en: "{0}   shows which program it is; stop it, or repair it",
              zh: "{0}   显示是哪个程序；结束它，或修好它",
            },
            listPortsCommand,
          )
        : suggest(
            {
              en: `if your cluster's ${title} is stopped, {0}   starts it`,
              zh: `如果你的集群的 ${title} 已停止，用 {0}   启动它`,
            },
            `storm-lab start ${ownService}`,
          ),
  }),
});

export const serviceRunsError = defineError({
  code: "SL-SERVICE-RUNS",
  meaning: {
    en: "A cluster cannot start its Kafka, Redis or MySQL, because another program has that port.",
    zh: "集群无法启动它的 Kafka、Redis 或 MySQL，因为别的程序占用了那个端口。",
  },
  hint: {
    en: "If that is your own server, give its address under services in cluster.yaml. Otherwise stop that program.",
    zh: "如果那是你自己的服务器，请在 cluster.yaml 的 services 里写上它的地址；否则结束那个程序。",
  },
  exitCode: exitCodes.conflict,
  /** `host` defaults to this machine. `isLoopback` means that other nodes cannot reach the program on the port. */
  describe: (service: Service, address: string, host?: string, isLoopback = false) => {
    const { title, hasLogin, listenSetting } = getService(service);
    const entry = `services: [{ name: ${service}, address: "${address}"${hasLogin ? ', password: "…"' : ""} }]`;
    const setting = listenSetting === undefined ? "" : ` (${listenSetting})`;
    const first = isLoopback
      ? {
          en: `first add the host's address to those it listens on${setting} and restart it, as other nodes cannot reach loopback; then `,
          zh: `先把主机的地址加入它的监听地址${setting} 并重启它，因为其他节点访问不到回环地址；然后`,
        }
      : { en: "", zh: "" };
    const use = {
      en: `to use your own ${title}, ${first.en}run {0}   or write in cluster.yaml: ${entry}   Otherwise stop that program;`,
      zh: `要使用你自己的 ${title}，请${first.zh}运行 {0}   或在 cluster.yaml 里写：${entry}   否则请结束那个程序；`,
    };
    const find = host === undefined ? listPortsCommand : "sudo ss -ltnp";
    const where = host === undefined ? { en: "", zh: "" } : { en: `on ${host}, `, zh: `在 ${host} 上用 ` };
    return {
      what: {
        en: `the cluster cannot start ${title}, because a program already listens at ${address}${isLoopback ? " (on loopback only)" : ""}`,
        zh: `集群无法启动 ${title}，因为已经有程序在监听 ${address}${isLoopback ? "（仅回环地址）" : ""}`,
      },
      why: {
        en: `it may be your own ${title}, or belong to another cluster or to a running local or dev command`,
        zh: `它可能是你自己的 ${title}，也可能属于另一个集群，或仍在运行的 local 或 dev`,
      },
      hint: suggest(
        { en: `${use.en} ${where.en}{1}   names it`, zh: `${use.zh}${where.zh}{1}   查看是哪个程序` },
        "storm-lab init --edit",
        find,
      ),
    };
  },
});

const serviceAccountError = defineError({
  code: "SL-SERVICE-ACCOUNT",
  meaning: {
    en: "The port of Kafka, Redis or MySQL is in use by another account on this machine, so storm-lab does not use that server.",
    zh: "Kafka、Redis 或 MySQL 的端口正被本机的另一个账户使用，所以 storm-lab 不会使用那台服务器。",
  },
  hint: suggest(
    {
      en: "start your own server, which gets a free port. For example: {0}",
      zh: "启动你自己的服务器，它会使用空闲的端口。例如：{0}",
    },
    "storm-lab up --with kafka",
  ),
  exitCode: exitCodes.conflict,
});

/** The error for a command that would have used the server of another `account`. */
export function otherAccountError(service: Service, address: string, account: string): StormLabError {
  const { title } = getService(service);
  const entry = `services: [{ name: ${service}, address: "${address}" }]`;
  return serviceAccountError({
    what: {
      en: `the ${title} port ${address} belongs to user "${account}", not to you`,
      zh: `${title} 的端口 ${address} 属于用户“${account}”，不是你的`,
    },
    why: {
      en: `your own ${title} is not running, and storm-lab uses another account's server only if you name it`,
      zh: `你自己的 ${title} 没有运行；除非你明确指定，storm-lab 不会使用其他账户的服务器`,
    },
    hint: suggest(
      {
        en: `{0}   starts your own ${title}. If that server is meant to be shared, add this to cluster.yaml and run up: ${entry}`,
        zh: `{0}   会启动你自己的 ${title}。如果那台服务器本来就是供大家共用的，请在 cluster.yaml 里加上 ${entry}，然后运行 up`,
      },
      ["storm-lab up", `--with ${service}`].join(" "),
    ),
  });
}

/** The error for a cluster's service whose port another `account` has taken. */
export function servicePortAccountError(service: Service, address: string, account: string): StormLabError {
  const { title } = getService(service);
  return serviceAccountError({
    what: {
      en: `${title} cannot start, because user "${account}" is using ${address}`,
      zh: `${title} 无法启动，因为用户“${account}”正在使用 ${address}`,
    },
    why: { en: "two servers cannot listen on the same port", zh: "两台服务器不能监听同一个端口" },
    hint: suggest(
      {
        en: `if cluster.yaml lists ${service} under servicePorts, delete that entry. Then {0}   chooses a free port`,
        zh: `如果 cluster.yaml 的 servicePorts 里有 ${service}，请删除那一项。然后 {0}   会选择一个空闲端口`,
      },
      "storm-lab up",
    ),
  });
}

export const noServicePortError = defineError({
  code: "SL-SERVICE-NO-PORT",
  meaning: {
    en: "Another account has a service's usual port, and no spare port was found.",
    zh: "服务的默认端口被另一个账户占用，也没有找到空闲的备用端口。",
  },
  hint: suggest(
    {
      en: "run the service in a cluster with its own block of ports: {0}",
      zh: "请在有独立端口段的集群里运行这个服务：{0}",
    },
    "storm-lab up --ports free",
  ),
  exitCode: exitCodes.conflict,
  describe: (first: number, last: number) => ({
    what: { en: "no free port was found for a service", zh: "没有为服务找到空闲端口" },
    why: { en: `most ports from ${first} to ${last} are in use`, zh: `${first} 到 ${last} 的端口大多已被占用` },
  }),
});

export const serviceStartError = defineError({
  code: "SL-SERVICE-START",
  meaning: {
    en: "Kafka, its ZooKeeper, Redis or MySQL exited during startup, or did not respond in time.",
    zh: "Kafka、它的 ZooKeeper、Redis 或 MySQL 在启动时退出了，或没有及时应答。",
  },
  hint: {
    en: "Fix the problem that the server reports. On a slow machine, set STORM_LAB_TIMEOUT_FACTOR to 3.",
    zh: "解决服务器自己的消息指出的问题。机器很慢时，把 STORM_LAB_TIMEOUT_FACTOR 设为 3。",
  },
  exitCode: exitCodes.preflight,
  describe: (title: string, hasEnded: boolean, lastError: string) => ({
    what: hasEnded
      ? { en: `${title} exited during startup`, zh: `${title} 启动时退出了` }
      : { en: `${title} has started, but did not answer in time`, zh: `${title} 已启动，但没有及时应答` },
    why: lastError === "" ? { en: "it printed nothing", zh: "它什么都没有打印" } : verbatim(lastError),
  }),
});

export const otherKafkaError = defineError({
  code: "SL-SERVICE-ZOOKEEPER",
  meaning: {
    en: "The ZooKeeper at port 2181 has the znodes of another Kafka, which does not answer at port 9092.",
    zh: "2181 端口上的 ZooKeeper 里有另一个 Kafka 的 znode，而那个 Kafka 没有在 9092 端口应答。",
  },
  hint: suggest(
    {
      en: "if it is the Kafka of your cluster, {0}   starts it; else start that Kafka, or stop that ZooKeeper",
      zh: "如果那是你的集群的 Kafka，用 {0}   启动它；否则启动那个 Kafka，或停止那个 ZooKeeper",
    },
    "storm-lab up --with kafka",
  ),
  exitCode: exitCodes.conflict,
  describe: (address: string, path: string) => ({
    what: {
      en: `the ZooKeeper at ${address} belongs to another Kafka: it has the znode ${path}`,
      zh: `${address} 上的 ZooKeeper 属于另一个 Kafka：它有 znode ${path}`,
    },
    why: {
      en: "a new broker would change that Kafka's topics and offsets",
      zh: "新的 broker 会改动那个 Kafka 的 topic 和 offset",
    },
  }),
});

export const foreignZooKeeperError = defineError({
  code: "SL-SERVICE-FOREIGN",
  meaning: {
    en: "The Kafka of a local run needs port 2181 for its ZooKeeper, but an Apache ZooKeeper runs there.",
    zh: "本地运行的 Kafka 需要把 2181 端口用于它的 ZooKeeper，但那里运行着一个 Apache ZooKeeper。",
  },
  hint: suggest(
    {
      en: "stop that ZooKeeper, or start your own Kafka on it. If it is your cluster's, {0}   adds Kafka",
      zh: "停止那个 ZooKeeper，或者在它上面启动你自己的 Kafka。如果它属于你的集群，用 {0}   加上 Kafka",
    },
    "storm-lab up --with kafka",
  ),
  exitCode: exitCodes.conflict,
  describe: (address: string) => ({
    what: {
      en: `Kafka was not started, because the ZooKeeper at ${address} is not storm-lab's own`,
      zh: `没有启动 Kafka，因为 ${address} 上的 ZooKeeper 不是 storm-lab 自带的`,
    },
    why: { en: "the broker would create and delete znodes there", zh: "broker 会在那里创建和删除 znode" },
  }),
});

export const sqlError = defineError({
  code: "SL-SERVICE-SQL",
  meaning: {
    en: "A file of --sql cannot be loaded: it is missing, or the MySQL server is not one that storm-lab has started.",
    zh: "无法载入 --sql 的文件：文件不存在，或者这台 MySQL 不是 storm-lab 启动的。",
  },
  hint: {
    en: "Correct the path. Load the file into a server of your own with that server's client.",
    zh: "改正路径。要载入你自己的服务器，请用它自己的客户端。",
  },
  exitCode: exitCodes.usage,
});

export const noKafkaError = defineError({
  code: "SL-KAFKA-NONE",
  meaning: {
    en: "No Kafka runs on this machine, or on node1 of the cluster.",
    zh: "本机或集群的 node1 上没有 Kafka 在运行。",
  },
  hint: suggest(
    {
      en: "add --with kafka to local or dev, and keep that running in another terminal; or: {0}",
      zh: "给 local 或 dev 加上 --with kafka，并让它在另一个终端里继续运行；或者：{0}",
    },
    "storm-lab up --with kafka",
  ),
  exitCode: exitCodes.noCluster,
  describe: (address: string) => ({
    what: { en: `no Kafka runs at ${address}`, zh: `${address} 上没有 Kafka 在运行` },
    why: {
      en: "it was not started, is still starting, or stopped when the command that started it exited",
      zh: "还没有启动它，它还在启动，或者它已经随启动它的命令结束了",
    },
  }),
});

export const unknownTopicError = defineError({
  code: "SL-KAFKA-UNKNOWN-TOPIC",
  meaning: { en: "Kafka has no topic of this name.", zh: "Kafka 里没有这个名字的 topic。" },
  hint: suggest({ en: "{0}   shows the names", zh: "{0}   列出名字" }, "storm-lab kafka topics"),
  exitCode: exitCodes.usage,
  describe: (topic: string, known: readonly string[]) => ({
    what: { en: `Kafka has no topic ${topic}`, zh: `Kafka 里没有 topic ${topic}` },
    why:
      known.length === 0
        ? { en: "nobody has sent a record yet", zh: "还没有人发送过记录" }
        : { en: `it has: ${known.join(", ")}`, zh: `它有：${known.join("、")}` },
  }),
});

export const guessedDatabaseError = defineError({
  code: "SL-SERVICE-DATABASE",
  meaning: {
    en: "A .sql file does not name its database, and the most likely one already has tables.",
    zh: "一个 .sql 文件没有写明它的数据库，而最有可能的那个数据库里已经有表了。",
  },
  hint: {
    en: "leave --sql out to keep the tables, or begin the file with a USE statement",
    zh: "要保留这些表，请去掉 --sql；否则在文件开头写一条 USE 语句",
  },
  exitCode: exitCodes.conflict,
  describe: (path: string, database: string) => ({
    what: { en: `${path} was not loaded, because it names no database`, zh: `没有载入 ${path}，因为它没有写明数据库` },
    why: {
      en: `it seems to be for ${database}, but it could change the tables that are already there`,
      zh: `它看起来是给 ${database} 用的，但可能会改动那里已有的表`,
    },
    hint: {
      en: `leave --sql out to keep the tables. To load the file there, begin it with: USE \`${database}\`;`,
      zh: `要保留这些表，请去掉 --sql。确实要载入那里，请在文件开头写上：USE \`${database}\`;`,
    },
  }),
});
