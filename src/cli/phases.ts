/** What commands wait for, as their status line says it. */
import { type Catalogue, sharedPhases, type Text } from "../platform/i18n/index.ts";
import type { CommandSpec } from "./command.ts";

export const phases = {
  ...sharedPhases,
  querying: { en: "querying the cluster", zh: "正在查询集群" },
  changing: { en: "changing the cluster", zh: "正在更改集群" },
  starting: { en: "starting the processes", zh: "正在启动进程" },
  stopping: { en: "stopping the processes", zh: "正在停止进程" },
  inspecting: { en: "checking the machines", zh: "正在检查机器" },
  nimbus: { en: "waiting for nimbus", zh: "正在等待 nimbus" },
  answer: { en: "waiting for a response", zh: "正在等待响应" },
  kafka: { en: "communicating with Kafka", zh: "正在与 Kafka 通信" },
  logs: { en: "reading the logs", zh: "正在读取日志" },
  copying: { en: "copying files", zh: "正在复制文件" },
  lab: { en: "preparing the lab", zh: "正在准备实验" },
  releasing: { en: "waiting for killed topologies to release their slots", zh: "正在等待已终止的 topology 释放 slot" },
  loading: { en: "loading the program", zh: "正在加载程序" },
  java: { en: "starting Java", zh: "正在启动 Java" },
  main: { en: "running main to submit the topology", zh: "正在运行 main 并提交" },
} as const satisfies Catalogue;

/** The commands that begin with each phase. Daemons, shells and commands with a live display have no status line. */
const firstPhases: readonly (readonly [Text, readonly string[]])[] = [
  [phases.querying, ["status", "ps", "clusters", "list", "get-errors", "results", "dashboard", "remoteconfvalue"]],
  [phases.changing, ["fault *", "scale", "upgrade", "migrate", "allow", "resume", "lab undo"]],
  [phases.starting, ["start", "restart"]],
  [phases.stopping, ["stop", "down"]],
  [phases.inspecting, ["init", "up", "doctor"]],
  [phases.nimbus, ["kill", "rebalance", "activate", "deactivate", "set_log_level", "savepoint"]],
  [phases.answer, ["drpc call"]],
  [phases.kafka, ["kafka send", "kafka topics"]],
  [phases.logs, ["logs"]],
  [phases.copying, ["bundle *"]],
  [phases.lab, ["lab start", "lab reset"]],
  [phases.checking, ["lab check", "lab next", "check"]],
  [phases.loading, ["local", "submit"]],
];

/** Returns null if the command has no status line. */
export function findFirstPhase(spec: CommandSpec, table: readonly CommandSpec[]): Text | null {
  const parent = table.find(({ subcommands = [] }) => subcommands.includes(spec));
  const own = parent === undefined ? [spec.name] : [`${parent.name} ${spec.name}`, `${parent.name} *`];
  return firstPhases.find(([, names]) => own.some((name) => names.includes(name)))?.[0] ?? null;
}
