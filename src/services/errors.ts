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
    en: `Redis, MySQL or Java is missing on a machine where a service needs it. storm-lab can download the servers only \
for Linux on x64.`,
    zh: "某台机器缺少服务所需的 Redis、MySQL 或 Java。storm-lab 只能为 x64 上的 Linux 下载这些服务器。",
  },
  hint: { en: "Install it with the command shown in the error message.", zh: "请使用错误信息中给出的命令安装。" },
  exitCode: exitCodes.preflight,
  /** `host` defaults to this machine. */
  describe: (products: readonly string[], programs: readonly string[], hint: Text, host?: string) => ({
    what: {
      en: `${products.join(", ")} ${products.length > 1 ? "are" : "is"} not installed on ${host ?? "this machine"}`,
      zh: `${host === undefined ? "本机" : `${host} 上`}没有安装 ${products.join("、")}`,
    },
    why: {
      en: `storm-lab requires ${programs.join(", ")}, which could not be found on the PATH or in the usual folders`,
      zh: `storm-lab 需要 ${programs.join("、")}，但在 PATH 和常见安装位置中均未找到`,
    },
    hint,
  }),
});

export const mysqlDataError = defineError({
  code: "SL-SERVICE-DATA",
  meaning: {
    en: "The server that wrote the cluster's MySQL data is no longer installed. MariaDB and MySQL cannot read each other's files.",
    zh: "写入集群 MySQL 数据的服务器程序已被卸载。MariaDB 和 MySQL 无法读取对方的文件。",
  },
  hint: {
    en: "Reinstall that server, or move the data folder elsewhere to start with an empty database.",
    zh: "请重新安装该服务器，或移走数据文件夹以从空数据库开始。",
  },
  exitCode: exitCodes.preflight,
  describe: (folder: string, product: string) => ({
    what: {
      en: `the data in ${folder} requires ${product}, which is not installed`,
      zh: `${folder} 中的数据需要 ${product}，但未找到该程序`,
    },
    why: { en: "MariaDB and MySQL cannot read each other's files", zh: "MariaDB 和 MySQL 无法读取对方的文件" },
  }),
});

export const servicePortError = defineError({
  code: "SL-SERVICE-PORT",
  meaning: {
    en: "The port for Kafka, its ZooKeeper, Redis or MySQL is in use by a program that does not respond like that server.",
    zh: "Kafka、Kafka 所用的 ZooKeeper、Redis 或 MySQL 的端口被其他程序占用，且该程序的响应与对应服务不符。",
  },
  hint: { en: "Stop that program or fix that server.", zh: "请停止该程序，或修复该服务器。" },
  exitCode: exitCodes.conflict,
  /** `ownService` is set if storm-lab has this port for that service, whose server may be stopped. */
  describe: (title: string, address: string, ownService?: Service) => ({
    what: {
      en: `a program is listening on ${address} but does not respond like a working ${title}`,
      zh: `有程序正在监听 ${address}，但其响应与正常工作的 ${title} 不符`,
    },
    why: {
      en: `your programs expect ${title} on this port, so storm-lab does not start another one`,
      zh: `你的程序会通过该端口连接 ${title}，因此 storm-lab 不会另行启动`,
    },
    hint:
      ownService === undefined
        ? suggest(
            {
              en: "run `{0}` to identify the program, then stop or fix it",
              zh: "运行 `{0}` 查明是哪个程序，然后将其停止或修复",
            },
            listPortsCommand,
          )
        : suggest(
            {
              en: `if your cluster's ${title} is stopped, run \`{0}\` to start it`,
              zh: `如果集群的 ${title} 已停止，请运行 \`{0}\` 启动`,
            },
            `storm-lab start ${ownService}`,
          ),
  }),
});

export const serviceRunsError = defineError({
  code: "SL-SERVICE-RUNS",
  meaning: {
    en: "A cluster cannot start Kafka, Redis or MySQL because another program is using the port.",
    zh: "端口被其他程序占用，集群无法启动 Kafka、Redis 或 MySQL。",
  },
  hint: {
    en: "If that is your own server, add its address under `services` in cluster.yaml. Otherwise stop that program.",
    zh: "如果是你自己的服务器，请将其地址添加到 cluster.yaml 的 services 中；否则请停止该程序。",
  },
  exitCode: exitCodes.conflict,
  /** `host` defaults to this machine. `isLoopback` means that other nodes cannot reach the program on the port. */
  describe: (service: Service, address: string, host?: string, isLoopback = false) => {
    const { title, hasLogin, listenSetting } = getService(service);
    const entry = `services: [{ name: ${service}, address: "${address}"${hasLogin ? ', password: "…"' : ""} }]`;
    const setting = listenSetting === undefined ? "" : ` (${listenSetting})`;
    const first = isLoopback
      ? {
          en: `first make it listen on the host's address too${setting} and restart it, because other nodes cannot reach loopback; then `,
          zh: `先把主机的地址加入它的监听地址${setting} 并重启它，因为其他节点访问不到回环地址；然后`,
        }
      : { en: "", zh: "" };
    const use = {
      en: `to use your own ${title}, ${first.en}run \`{0}\` or add \`${entry}\` to cluster.yaml. Otherwise stop that program;`,
      zh: `要使用你自己的 ${title}，请${first.zh}运行 \`{0}\` 或在 cluster.yaml 中添加 \`${entry}\`。否则请停止该程序；`,
    };
    const find = host === undefined ? listPortsCommand : "sudo ss -ltnp";
    const where = host === undefined ? { en: "", zh: "" } : { en: `on ${host}, `, zh: `在 ${host} 上` };
    return {
      what: {
        en:
          `the cluster cannot start ${title} because a program is already listening on ${address}` +
          `${isLoopback ? " (loopback only)" : ""}`,
        zh: `集群无法启动 ${title}，因为已经有程序在监听 ${address}${isLoopback ? "（仅回环地址）" : ""}`,
      },
      why: {
        en: `it may be your own ${title}, or it may belong to another cluster or to a running \`local\` or \`dev\` command`,
        zh: `该程序可能是你自己的 ${title}，也可能属于其他集群或仍在运行的 \`local\`、\`dev\` 命令`,
      },
      hint: suggest(
        {
          en: `${use.en} ${where.en}run \`{1}\` to identify it`,
          zh: `${use.zh}${where.zh}运行 \`{1}\` 可查看是哪个程序`,
        },
        "storm-lab init --edit",
        find,
      ),
    };
  },
});

const serviceAccountError = defineError({
  code: "SL-SERVICE-ACCOUNT",
  meaning: {
    en: "The port for Kafka, Redis or MySQL is in use by another account on this machine, so storm-lab does not use that server.",
    zh: "Kafka、Redis 或 MySQL 的端口正被本机的另一个账户使用，所以 storm-lab 不会使用那台服务器。",
  },
  hint: suggest(
    {
      en: "start your own server on a free port, for example with `{0}`",
      zh: "请在空闲端口上启动你自己的服务器，例如运行 `{0}`",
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
      en: `your own ${title} is not running, and storm-lab uses another account's server only if you specify it explicitly`,
      zh: `你自己的 ${title} 没有运行；除非你明确指定，storm-lab 不会使用其他账户的服务器`,
    },
    hint: suggest(
      {
        en: `run \`{0}\` to start your own ${title}. If that server is meant to be shared, add \`${entry}\` to cluster.yaml \
and run \`up\``,
        zh: `运行 \`{0}\` 启动你自己的 ${title}。如果该服务器是共用的，请在 cluster.yaml 中添加 \`${entry}\`，然后运行 \`up\``,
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
      en: `${title} cannot start because user "${account}" is using ${address}`,
      zh: `${title} 无法启动，因为用户“${account}”正在使用 ${address}`,
    },
    why: { en: "two servers cannot listen on the same port", zh: "两台服务器不能监听同一个端口" },
    hint: suggest(
      {
        en: `if cluster.yaml lists ${service} under servicePorts, delete that entry, then run \`{0}\` to choose a free port`,
        zh: `如果 cluster.yaml 的 servicePorts 中有 ${service}，请删除该项，然后运行 \`{0}\` 自动选择空闲端口`,
      },
      "storm-lab up",
    ),
  });
}

export const noServicePortError = defineError({
  code: "SL-SERVICE-NO-PORT",
  meaning: {
    en: "Another account is using a service's default port, and no free port was found.",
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
    zh: "Kafka、Kafka 所用的 ZooKeeper、Redis 或 MySQL 在启动时退出，或未及时响应。",
  },
  hint: {
    en: "Fix the problem that the server reports. On a slow machine, set STORM_LAB_TIMEOUT_FACTOR to 3.",
    zh: "请解决服务器报告的问题。如果机器较慢，可将 STORM_LAB_TIMEOUT_FACTOR 设为 3。",
  },
  exitCode: exitCodes.preflight,
  describe: (title: string, hasEnded: boolean, lastError: string) => ({
    what: hasEnded
      ? { en: `${title} exited during startup`, zh: `${title} 启动时退出了` }
      : { en: `${title} started but did not respond in time`, zh: `${title} 已启动，但没有及时应答` },
    why: lastError === "" ? { en: "the server produced no output", zh: "服务器没有任何输出" } : verbatim(lastError),
  }),
});

export const otherKafkaError = defineError({
  code: "SL-SERVICE-ZOOKEEPER",
  meaning: {
    en: "The ZooKeeper on port 2181 contains the znodes of another Kafka, which is not responding on port 9092.",
    zh: "2181 端口上的 ZooKeeper 里有另一个 Kafka 的 znode，而那个 Kafka 没有在 9092 端口应答。",
  },
  hint: suggest(
    {
      en: "if it is your cluster's Kafka, run `{0}` to start it; otherwise start that Kafka or stop that ZooKeeper",
      zh: "如果是你的集群的 Kafka，请运行 `{0}` 启动；否则请启动该 Kafka，或停止该 ZooKeeper",
    },
    "storm-lab up --with kafka",
  ),
  exitCode: exitCodes.conflict,
  describe: (address: string, path: string) => ({
    what: {
      en: `the ZooKeeper at ${address} belongs to another Kafka: it contains znode ${path}`,
      zh: `${address} 上的 ZooKeeper 属于另一个 Kafka：其中存在 znode ${path}`,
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
    en: "Kafka in a local run needs port 2181 for its ZooKeeper, but an Apache ZooKeeper is already running on that port.",
    zh: "本地运行的 Kafka 需要在 2181 端口启动 ZooKeeper，但该端口上已有 Apache ZooKeeper 在运行。",
  },
  hint: suggest(
    {
      en: "stop that ZooKeeper, or start your own Kafka against it. If it belongs to your cluster, run `{0}` to add Kafka",
      zh: "请停止该 ZooKeeper，或基于它自行启动 Kafka。如果它属于你的集群，请运行 `{0}` 添加 Kafka",
    },
    "storm-lab up --with kafka",
  ),
  exitCode: exitCodes.conflict,
  describe: (address: string) => ({
    what: {
      en: `Kafka was not started, because the ZooKeeper at ${address} is not storm-lab's own`,
      zh: `没有启动 Kafka，因为 ${address} 上的 ZooKeeper 不是 storm-lab 自带的`,
    },
    why: { en: "the broker would create and delete znodes in it", zh: "broker 会在其中创建和删除 znode" },
  }),
});

export const sqlError = defineError({
  code: "SL-SERVICE-SQL",
  meaning: {
    en: "A file passed to --sql cannot be loaded: it does not exist, or the MySQL server was not started by storm-lab.",
    zh: "无法载入 --sql 的文件：文件不存在，或者这台 MySQL 不是 storm-lab 启动的。",
  },
  hint: {
    en: "Correct the path. To load the file into your own server, use that server's client.",
    zh: "请更正路径。如需载入你自己的服务器，请使用该服务器的客户端。",
  },
  exitCode: exitCodes.usage,
});

interface FailedStatement {
  readonly path: string;
  readonly line: number;
  /** The beginning of the statement. */
  readonly statement: string;
  /** The server's message. */
  readonly message: string;
}

export const failedStatementError = defineError({
  code: "SL-SERVICE-STATEMENT",
  meaning: { en: "MySQL rejected a statement in a file passed to --sql.", zh: "MySQL 拒绝了 --sql 文件中的一条语句。" },
  hint: {
    en: "correct or remove the statement, or omit --sql if the tables already exist",
    zh: "请更正或删除该语句；如果表已经存在，请去掉 --sql",
  },
  exitCode: exitCodes.usage,
  describe: ({ path, line, statement, message }: FailedStatement) => ({
    what: {
      en: `cannot load ${path}: the statement at line ${line} failed: ${statement}`,
      zh: `无法载入 ${path}：第 ${line} 行的语句执行失败：${statement}`,
    },
    why: verbatim(message),
  }),
});

/** `reload` is the command that loads the files. */
export const tablesInUseError = defineError({
  code: "SL-SERVICE-TABLES",
  meaning: {
    en: "--sql would change existing tables before storm-lab knows whether the program's topology is valid.",
    zh: "--sql 会在 storm-lab 确认程序的 topology 有效之前改动已有的表。",
  },
  hint: suggest(
    {
      en: "omit --sql to keep the tables. To reload them, first run `{0}`",
      zh: "要保留这些表，请去掉 --sql。要重新载入，请先运行 `{0}`",
    },
    "storm-lab up --sql FILE",
  ),
  exitCode: exitCodes.conflict,
  describe: (databases: readonly string[], why: Text, reload: string) => ({
    what: {
      en: `--sql was not applied because database ${databases.join(", ")} already has tables`,
      zh: `数据库 ${databases.join("、")} 中已有表，因此没有执行 --sql`,
    },
    why,
    hint: suggest(
      {
        en: "run the command again without --sql. To reload the tables, first kill any topology that uses them and run `{0}`",
        zh: "请去掉 --sql 后重新运行。如需重新载入这些表，请先终止使用它们的 topology，并运行 `{0}`",
      },
      reload,
    ),
  }),
});

export const noKafkaError = defineError({
  code: "SL-KAFKA-NONE",
  meaning: {
    en: "Kafka is not running on this machine or on node1 of the cluster.",
    zh: "本机或集群的 node1 上没有 Kafka 在运行。",
  },
  hint: suggest(
    {
      en: "add --with kafka to `local` or `dev` and keep it running in another terminal, or run `{0}`",
      zh: "请为 `local` 或 `dev` 加上 --with kafka 并在另一个终端中保持运行，或运行 `{0}`",
    },
    "storm-lab up --with kafka",
  ),
  exitCode: exitCodes.noCluster,
  describe: (address: string) => ({
    what: { en: `Kafka is not running at ${address}`, zh: `${address} 上没有 Kafka 在运行` },
    why: {
      en: "it was not started, is still starting, or stopped when the command that started it exited",
      zh: "Kafka 尚未启动、仍在启动中，或已随启动它的命令一起退出",
    },
  }),
});

export const unknownTopicError = defineError({
  code: "SL-KAFKA-UNKNOWN-TOPIC",
  meaning: { en: "The Kafka topic does not exist.", zh: "Kafka 中不存在该 topic。" },
  hint: suggest({ en: "run `{0}` to list the topics", zh: "运行 `{0}` 查看 topic 列表" }, "storm-lab kafka topics"),
  exitCode: exitCodes.usage,
  describe: (topic: string, known: readonly string[]) => ({
    what: { en: `Kafka topic "${topic}" does not exist`, zh: `Kafka 中不存在 topic“${topic}”` },
    why:
      known.length === 0
        ? { en: "no records have been sent yet", zh: "尚未发送过任何记录" }
        : { en: `available topics: ${known.join(", ")}`, zh: `现有 topic：${known.join("、")}` },
  }),
});

export const guessedDatabaseError = defineError({
  code: "SL-SERVICE-DATABASE",
  meaning: {
    en: "A .sql file does not specify a database, and the most likely database already has tables.",
    zh: ".sql 文件未指定数据库，而最可能的目标数据库中已有表。",
  },
  hint: {
    en: "omit --sql to keep the tables, or start the file with a USE statement",
    zh: "要保留这些表，请去掉 --sql；否则在文件开头写一条 USE 语句",
  },
  exitCode: exitCodes.conflict,
  describe: (path: string, database: string) => ({
    what: {
      en: `${path} was not loaded because it does not specify a database`,
      zh: `${path} 未指定数据库，因此未载入`,
    },
    why: {
      en: `the file appears to be for ${database}, but it could modify the existing tables there`,
      zh: `该文件可能适用于 ${database}，但载入后可能会改动其中已有的表`,
    },
    hint: {
      en: `omit --sql to keep the tables. To load the file into that database, start it with: USE \`${database}\`;`,
      zh: `如需保留这些表，请去掉 --sql。如确需载入该数据库，请在文件开头添加：USE \`${database}\`;`,
    },
  }),
});
