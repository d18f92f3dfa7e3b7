/** Diagnoses the daemons of one installation on this machine. This code is pure. */

import { formatKillCommand, quoteTypedArg, truncateText } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { parseTopologyName } from "../../../src/storm/topology/topology-id.ts";
import { error, warning } from "../finding.ts";
import type { Installation } from "./installation.ts";
import type { LocalFacts, StoppedDaemon } from "./local-facts.ts";

/** The length to which another program's command line is cut. */
const commandMax = 80;

export function checkLocal(facts: LocalFacts): Problem[] {
  const { installation, stopped, takenPorts, deniedFolders, missingPrograms, crashingWorkers } = facts;
  const { configFile, outdated, home } = installation;
  const daemons = [...new Set(outdated.map(({ role }) => role))].join(", ");
  return [
    ...missingPrograms.map((program) =>
      error("SL-DOCTOR-LAUNCHER", { program, folder: `${home}/bin` }, "PATH, JAVA_HOME"),
    ),
    ...deniedFolders.map((folder) => error("SL-DOCTOR-FOLDER-DENIED", folder, configFile)),
    ...takenPorts.map(({ key, port, holder }) =>
      error("SL-DOCTOR-PORT", { key, port, host: "localhost", use: key, holder: describeHolder(holder) }, configFile, {
        en: "stop that program, or set the key to a different port",
        zh: "请停止该程序，或将该配置项改为其他端口",
      }),
    ),
    ...(facts.stalePidFile ? [error("SL-DOCTOR-ZK-PID-FILE", facts.stalePidFile, facts.stalePidFile.file)] : []),
    ...stopped.map((daemon) => reportStopped(installation, daemon)),
    ...crashingWorkers.map(({ topologyId, port, count, isDown, logFile, error: reason }) => {
      const values = {
        slot: `localhost:${port} (${topologyId})`,
        topology: parseTopologyName(topologyId),
        count,
        error: reason ?? noError,
      };
      return (isDown || count > 1 ? error : warning)("SL-DOCTOR-WORKER-LOOP", values, logFile, {
        en: "fix this error. If the fix changes storm.yaml, such as the Java options in worker.childopts, restart the supervisor",
        zh: "解决这个错误。如果为此修改了 storm.yaml（例如 worker.childopts 里的 Java 选项），还要重启 supervisor",
      });
    }),
    ...(daemons === "" ? [] : [warning("SL-DOCTOR-FILE-CHANGED", { file: configFile, daemons }, configFile)]),
  ];
}

/** The name under which this machine's daemons register. */
export interface OwnName {
  readonly host: string;
  /** True if the name is `storm.local.hostname`, and false if it is the machine's host name. */
  readonly isSet: boolean;
  readonly address: string | null;
  readonly isLocal: boolean;
}

/** A `storm.local.hostname` that does not resolve is reported with the other names in `file`. */
export function checkOwnName({ host, isSet, address, isLocal }: OwnName, file: string): Problem[] {
  if (address === null)
    return isSet ? [] : [error("SL-DOCTOR-HOST-NAME", { name: host, problem: "ENOTFOUND" }, "/etc/hosts")];
  const source = isSet ? "storm.local.hostname" : { en: "this machine's host name", zh: "本机的主机名" };
  return isLocal ? [] : [error("SL-DOCTOR-LOCAL-HOSTNAME", { source, host, address }, isSet ? file : "/etc/hosts")];
}

const noError = { en: "its log shows no error", zh: "日志中没有错误" };

function describeHolder(holder: string | null): Text {
  if (holder === null) return { en: "another user's process", zh: "其他用户的进程" };
  const [, pid, command = ""] = /^(\d+) (.*)/s.exec(holder) ?? [];
  // A Java program is recognized by its main class, which follows a long list of options.
  const mainClass = /^\S*java .* ((?:[a-z]\w*\.){2,}\w+)(?: |$)/.exec(command)?.[1];
  const name = mainClass ?? truncateText(command, commandMax);
  return { en: `process ${pid} (${name})`, zh: `进程 ${pid}（${name}）` };
}

/** Returns the command that starts a daemon of this installation. */
export function formatStartCommand({ home, configFile }: Installation, role: StoppedDaemon["role"]): string {
  if (role !== "zookeeper") return `nohup ${quoteTypedArg(`${home}/bin/storm`)} ${role} >/dev/null 2>&1 &`;
  const file = configFile.endsWith("/conf/zoo.cfg") ? "" : ` ${quoteTypedArg(configFile)}`;
  return `${quoteTypedArg(`${home}/bin/zkServer.sh`)} start${file}`;
}

/** The fixes for errors that daemons often exit with. The first match applies. */
const knownErrors: readonly (readonly [RegExp, Text])[] = [
  [
    /^unreadable LocalState/,
    {
      en: "delete the damaged supervisor and workers folders in storm.local.dir",
      zh: "删除 storm.local.dir 里的 supervisor 和 workers 文件夹（其中的文件已损坏）",
    },
  ],
  [
    /UnknownHostException|UnresolvedAddress/,
    { en: "add this name and its machine's address to /etc/hosts", zh: "把这个名字和对应机器的地址加到 /etc/hosts" },
  ],
  [
    /Address already in use|地址已在使用|Could not create ServerSocket/,
    {
      en: "stop the program that is using the port, or choose another port",
      zh: "停止占用这个端口的程序，或者换一个端口",
    },
  ],
  [
    /KeyNotFoundException/,
    { en: "restore the topologies' code in storm.local.dir", zh: "恢复 storm.local.dir 里各 topology 的代码" },
  ],
  [
    /ConnectionLoss/,
    {
      en: "start ZooKeeper first, and check storm.zookeeper.servers",
      zh: "先启动 ZooKeeper，并检查 storm.zookeeper.servers",
    },
  ],
  [
    /Permission denied|权限不够|AccessDenied|Unable to create (?:data )?directory|Cannot write to/,
    { en: "give your user write access to this path", zh: "为当前用户授予该路径的写权限" },
  ],
  [
    /failed to run command|无法运行命令|java: /,
    {
      en: "set JAVA_HOME in ~/.bashrc, because commands that run over SSH do not read /etc/profile",
      zh: "在 ~/.bashrc 里设置 JAVA_HOME（通过 SSH 执行的命令不会读取 /etc/profile）",
    },
  ],
];

function reportStopped(installation: Installation, { role, logFile, error: reason, pid }: StoppedDaemon): Problem {
  const process = role === "zookeeper" ? "ZooKeeper" : role;
  const start = `${pid === undefined ? "" : `${formatKillCommand(pid)}; `}${formatStartCommand(installation, role)}`;
  if (reason === null) return warning("SL-DOCTOR-STOPPED", { process, node: "localhost", error: "" }, logFile, start);
  const { en, zh } = knownErrors.find(([pattern]) => pattern.test(reason))?.[1] ?? {
    en: "fix this error",
    zh: "解决该错误",
  };
  const fix = { en: `${en}, then start it again: ${start}`, zh: `${zh}，然后重新启动：${start}` };
  return error("SL-DOCTOR-FAILED", { process, error: reason }, logFile, fix);
}
