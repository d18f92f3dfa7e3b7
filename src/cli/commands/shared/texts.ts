/**
 * The translated messages of commands. They exclude JSON output, logs, and output that must match Storm's own commands
 * (list, kill, activate, monitor …).
 */

import {
  type Catalogue,
  formatTable,
  localize,
  type Row,
  type Text,
  type TextKey,
  type Translator,
} from "../../../platform/i18n/index.ts";
import { adaptAdvice, createAdviceTranslator } from "../../advice.ts";
import type { CommandContext, GlobalOptions } from "../../command.ts";
import { daemonTexts } from "./daemon-texts.ts";

export type CommandTranslator = Translator<typeof commandTexts>;
export type CommandTextKey<Names extends string = never> = TextKey<typeof commandTexts, Names>;

export function getCommandTranslator({
  globals,
}: {
  readonly globals: Pick<GlobalOptions, "language">;
}): CommandTranslator {
  return createAdviceTranslator(commandTexts, globals.language);
}

/** Prints a warning to standard error. */
export function warn(context: Pick<CommandContext, "globals" | "stderr">, text: string | Text): void {
  const { stderr } = context;
  stderr.write(
    `${stderr.style("yellow", getCommandTranslator(context)("warning"))} ${adaptAdvice(localize(context.globals.language, text))}\n`,
  );
}

/** Prints `text`, or `data` as one line if the output format is JSON. */
export function printResult(
  { globals, stdout }: Pick<CommandContext, "globals" | "stdout">,
  data: object,
  text: string,
): void {
  stdout.write(globals.output === "text" ? text : `${JSON.stringify(data)}\n`);
}

/** Prints `text`, unless the output format is JSON. */
export function printText({ globals, stdout }: Pick<CommandContext, "globals" | "stdout">, text: string): void {
  if (globals.output === "text") stdout.write(text);
}

export function formatTextTable(rows: readonly Row[]): string {
  return `${formatTable(rows)
    .map((line) => line.trimEnd())
    .join("\n")}\n`;
}

/** Returns the success or failure symbol for a line. Null means that the status is unknown. */
export function renderStatusMark({ globals: { ascii }, stdout }: CommandContext, isWell: boolean | null): string {
  if (isWell === null) return stdout.style("yellow", ascii ? "??" : "?");
  return isWell ? stdout.style("green", ascii ? "ok" : "✓") : stdout.style("red", ascii ? "!!" : "✗");
}

/** Returns a translator for messages that also appear in JSON output, where they are always in English. */
export function getResultTranslator({ globals }: Pick<CommandContext, "globals">): CommandTranslator {
  return createAdviceTranslator(commandTexts, globals.output === "text" ? globals.language : "en");
}

export const commandTexts = {
  ...daemonTexts,
  // up, down, plans
  next: { en: "next", zh: "下一步" },
  isUp: { en: 'Cluster "{name}" is up ({seconds} s).', zh: "集群“{name}”已启动（{seconds} 秒）。" },
  supervisors: { en: "{count}, with {slots|slot}", zh: "{count} 个，共 {slots} 个 slot" },
  folder: { en: "folder", zh: "文件夹" },
  confirmContinue: { en: "Continue?", zh: "是否继续？" },
  remove: { en: "Remove it and all its data?", zh: "是否连同数据一起删除？" },
  isStopped: { en: 'Cluster "{name}" is stopped. Its data was kept.', zh: "集群“{name}”已停止，数据已保留。" },
  isGone: { en: 'Cluster "{name}" was removed.', zh: "集群“{name}”已删除。" },
  stateFilesStay: {
    en: "These state files were kept: {files}",
    zh: "这些状态文件会保留：{files}",
  },
  stateNeedsPosition: {
    en: "Submitting fails if the source position for a state is lost. Add --fresh to start over, or --from FILE to restore a savepoint.",
    zh: "状态对应的数据源位置丢失后，提交会失败。加上 --fresh 可重新开始，加上 --from FILE 可从 savepoint 恢复。",
  },
  writeOnHost: {
    en: "{node}: create {count|file or folder|files and folders}",
    zh: "{node}：生成配置文件和文件夹（{count} 项）",
  },
  makeFolders: { en: "create {count|folder}", zh: "创建 {count} 个文件夹" },
  waitingForStep: { en: "in progress for {seconds} s: {what}", zh: "已进行 {seconds} 秒：{what}" },
  wroteFiles: { en: "created {count|file or folder|files and folders}", zh: "已生成配置文件和文件夹（{count} 项）" },
  tookBack: { en: "rolled back {count|file or folder|files and folders}", zh: "已回滚 {count} 个文件和文件夹" },

  // start, stop, restart, pause, resume
  started: { en: "started {ids}", zh: "已启动 {ids}" },
  stopped: { en: "stopped {ids}", zh: "已停止 {ids}" },
  restarted: { en: "restarted {ids}", zh: "已重新启动 {ids}" },
  paused: { en: "paused {ids}", zh: "已暂停 {ids}" },
  resumed: { en: "resumed {ids}", zh: "已恢复 {ids}" },
  nothingToStart: { en: "nothing to start: no matching process is stopped", zh: "无需启动：没有匹配的已停止进程" },
  nothingToStop: { en: "nothing to stop: no matching process is running", zh: "无需停止：没有匹配的运行中进程" },
  nothingToRestart: { en: "nothing to restart", zh: "没有需要重启的进程" },
  nothingToResume: { en: "nothing to resume: no matching process is paused", zh: "无需恢复：没有匹配的已暂停进程" },

  // status, ps, clusters
  cluster: { en: "cluster {name}", zh: "集群 {name}" },
  noCommonHome: {
    en: "storm-lab found no folder that is writable on all hosts, and usually only root can create {home}. Set home: in the cluster file",
    zh: "未找到在所有主机上均可写的文件夹，而 {home} 通常只有 root 才能创建。请在集群文件中设置 home:",
  },
  processHead: { en: "process", zh: "进程" },
  nodeHead: { en: "node", zh: "节点" },
  stateHead: { en: "state", zh: "状态" },
  pidHead: { en: "pid", zh: "进程号" },
  portsHead: { en: "ports", zh: "端口" },
  clusterHead: { en: "cluster", zh: "集群" },
  processesHead: { en: "processes", zh: "进程" },
  workerOf: { en: "worker for {name}", zh: "{name} 的 worker" },
  threadHead: { en: "thread", zh: "线程" },
  busyHead: { en: "busy", zh: "忙碌" },
  bottleneckHint: {
    en: 'Bolt "{component}" is limited to one core. To restart its workers with more cores, run:',
    zh: "bolt“{component}”受限于单个 CPU 核。如需重启其 worker 以使用更多的核，请运行：",
  },
  needsTasks: {
    en: 'Bolt "{component}" is limited to one core. Give it more executors in setBolt and resubmit the topology.',
    zh: "bolt“{component}”受限于单个 CPU 核。请在 setBolt 中增加其 executor 数，然后重新提交。",
  },
  componentHead: { en: "component", zh: "组件" },
  tasksHead: { en: "tasks", zh: "task 数" },
  functionHead: { en: "DRPC function", zh: "DRPC 函数" },
  availableHead: { en: "available on", zh: "可用的服务器" },
  workersHead: { en: "workers", zh: "worker 数" },
  executorsHead: { en: "executors", zh: "executor 数" },
  emittedHead: { en: "emitted", zh: "已发出" },
  executedHead: { en: "executed", zh: "已执行" },
  ackedHead: { en: "acked", zh: "已 ack" },
  failedHead: { en: "failed", zh: "失败" },
  rateHead: { en: "tuples/s", zh: "tuple/秒" },
  executeMsHead: { en: "execute ms", zh: "执行 ms" },
  completeMsHead: { en: "complete ms", zh: "完成 ms" },
  capacityHead: { en: "capacity", zh: "负载" },
  elapsed: { en: "{seconds} s", zh: "{seconds} 秒" },
  statusHead: { en: "status", zh: "状态" },
  uptimeHead: { en: "uptime", zh: "已运行" },
  schedulingHead: { en: "scheduling", zh: "调度" },
  running: { en: "running", zh: "运行中" },
  isPaused: { en: "paused", zh: "已暂停" },
  notRunning: { en: "stopped", zh: "已停止" },
  isOrphan: { en: "running, files deleted", zh: "运行中，文件已删除" },
  deletedCluster: {
    en: 'cluster "{name}" is still running, but its folder was deleted. To stop it, run: {command}',
    zh: "集群“{name}”仍在运行，但其文件夹已被删除。如需停止，请运行：{command}",
  },
  isLost: { en: "host unreachable", zh: "主机不可达" },
  logsLost: { en: "{node} is unreachable, so its logs are not shown", zh: "无法连接 {node}，未显示其日志" },
  keyRefused: {
    en: "{of} rejected your SSH key. Make sure that ~/.ssh on that host is writable only by you, then run: {command}",
    zh: "{of} 拒绝了你的 SSH 密钥。请确认该主机上的 ~/.ssh 仅你本人可写，然后运行：{command}",
  },
  password: { en: "password for {of}:", zh: "{of} 的密码：" },
  passphrase: { en: "passphrase for {of}:", zh: "{of} 的口令：" },
  newHostKey: {
    en: "You are connecting to {host} for the first time. Its {type} key fingerprint is {fingerprint}. Do you trust this host?",
    zh: "首次连接 {host}，其 {type} 密钥指纹为 {fingerprint}。是否信任此主机？",
  },
  someRun: { en: "{running} of {all} running", zh: "{running}/{all} 在运行" },
  seconds: { en: "{seconds} s", zh: "{seconds} 秒" },
  noClusters: {
    en: "no clusters found; run `storm-lab up` to create one",
    zh: "未找到集群；可运行 `storm-lab up` 创建",
  },
  copyFromLogin: {
    en: "You are logged in over SSH, so first copy the file to your own computer with Xftp, WinSCP or scp.",
    zh: "你是通过 SSH 登录的，所以请先用 Xftp、WinSCP 或 scp 把文件复制到你自己的电脑上。",
  },
  noBrowser: {
    en: "could not launch a browser ({failure}); open the URL manually",
    zh: "无法启动浏览器（{failure}），请手动打开此网址",
  },

  // fault
  undo: { en: "undo", zh: "恢复" },
  noneRuns: { en: "no running processes match {what}", zh: "{what} 没有正在运行的进程" },
  killed: { en: "killed {ids}", zh: "已杀掉 {ids}" },
  killedWorkers: {
    en: "killed {ids}; workers are restarted by their supervisors",
    zh: "已杀掉 {ids}；supervisor 会负责重新启动",
  },
  cut: { en: "network partition between {a} and {b}", zh: "{a} 与 {b} 之间的网络分区" },
  slowed: { en: "{ms} ms delay each way between {a} and {b}", zh: "{a} 与 {b} 之间单程延迟 {ms} 毫秒" },
  firewalls: { en: "{fault}: firewalls block everything except SSH", zh: "{fault}：防火墙只放行 SSH" },
  inProcessFault: {
    en: "{fault}, in the network proxies of these nodes only",
    zh: "{fault}（仅作用于这些节点的网络代理）",
  },
  noFaults: { en: "no faults", zh: "没有故障" },
  processPaused: { en: "{id} is paused", zh: "{id} 已暂停" },
  hasDied: { en: "{id} was killed or crashed", zh: "{id} 已被杀掉或已崩溃" },
  nothingToHeal: { en: "nothing to heal", zh: "没有需要恢复的故障" },
  healed: { en: "healed: {faults}", zh: "已恢复：{faults}" },

  // submit, quickstart
  warning: { en: "warning", zh: "警告" },
  shortOption: {
    en: "{short} comes after the file, so it is passed to the program. Use {long} if you meant the storm-lab option",
    zh: "{short} 位于文件之后，因此会传给程序；如需使用 storm-lab 的选项，请改用 {long}",
  },
  killedOld: { en: 'Killed the previous topology "{name}".', zh: "已终止原有的 topology“{name}”。" },
  awaitsEnd: {
    en: 'waiting for the previous topology "{name}" to stop',
    zh: "正在等待原有的 topology“{name}”停止",
  },
  noComponentErrors: {
    en: 'No component errors reported for topology "{name}".',
    zh: "topology“{name}”的组件均未报告错误。",
  },
  hasSqlFile: {
    en: "The project contains {file}. To create its tables, add --sql {file}",
    zh: "项目里有 {file}。要创建其中的表，请加上 --sql {file}",
  },
  getServer: {
    en: "install {title} from conda-forge in {path} (first time only)",
    zh: "从 conda-forge 安装 {title} 到 {path}（仅首次需要）",
  },
  unpackServer: { en: "unpack {title} into {path} (first time only)", zh: "解压 {title} 到 {path}（仅首次需要）" },
  onlyOnce: { en: ", first time only", zh: "，仅首次需要" },
  forStorm1: { en: ", for code written for Storm 1", zh: "，用于为 Storm 1 编写的代码" },
  downloading: { en: "downloading {bar} {megabytes} of {total} MB", zh: "正在下载 {bar} {megabytes}/{total} MB" },
  copying: { en: "  {bar} {megabytes} of {total} MB", zh: "  {bar} {megabytes}/{total} MB" },
  mavenBuilds: { en: "build {folder} with Maven", zh: "用 Maven 构建 {folder}" },
  staleJar: {
    en: "{jar} is older than {source}, so it does not include your latest changes. To run from source: {command}",
    zh: "{jar} 比 {source} 旧，不包含最近的修改。如需直接运行源码，请执行：{command}",
  },
  givesStorm: {
    en: "install Apache Storm {version} on the cluster ({megabytes} MB, once for all nodes)",
    zh: "在集群上安装 Apache Storm {version}（{megabytes} MB，所有节点共用，只需一次）",
  },
  gotBytes: { en: "{megabytes} MB", zh: "{megabytes} MB" },
  uploading: { en: "uploading {bar} {sent} of {total} kB", zh: "正在上传 {bar} {sent}/{total} kB" },
  submitted: {
    en: 'submitted "{name}" ({size} kB of code) to {cluster}',
    zh: "已将“{name}”（代码 {size} kB）提交到 {cluster}",
  },
  submittedAs: {
    en: 'submitted "{name}" ({size} kB of code) to {cluster} as {id}',
    zh: "已将“{name}”（代码 {size} kB）提交到 {cluster}，id 为 {id}",
  },
  wouldSubmit: {
    en: 'topology "{name}" ({size} kB of code) is valid; nothing was submitted',
    zh: "topology“{name}”（代码 {size} kB）校验通过，未实际提交",
  },
  packageIncomplete: {
    en: 'package "{name}" is too large to upload in full, so only the imported files are sent. Workers will fail if it reads any others.',
    zh: "软件包“{name}”过大，无法完整上传，因此只上传被 import 的文件。如果该包还需读取其他文件，worker 将运行失败。",
  },
  foreignAddon: {
    en: 'package "{name}" has a native addon for {systems}, which workers on the cluster\'s {nodeSystem} nodes cannot load.',
    zh: "软件包“{name}”的原生扩展适用于 {systems}，集群中 {nodeSystem} 节点上的 worker 无法加载。",
  },
  addonInstall: {
    en: "Add the addons for those nodes, then submit again: npm install --no-save --force {packages}",
    zh: "先添加那些节点需要的扩展，再重新提交：npm install --no-save --force {packages}",
  },
  addonBuild: {
    en: "Install and submit the project on a {nodeSystem} machine, or use a package without native code.",
    zh: "请在一台 {nodeSystem} 机器上安装并提交这个项目，或改用不含原生代码的包。",
  },
  lessThere: { en: "on Apache Storm, {feature}: {reason}", zh: "在 Apache Storm 上，{feature}：{reason}" },
  programCarried: {
    en: "uploaded storm-lab to the cluster's blob store as {key}; workers use it to run your components",
    zh: "已将 storm-lab 上传到集群的 blob store（{key}），供 worker 运行你的组件",
  },
  programNotCarried: {
    en: `workers on other machines need storm-lab on their PATH, because only a single-file executable can be uploaded \
(see \`npm run build:binary\`)`,
    zh: "其他机器上的 worker 的 PATH 中必须有 storm-lab：当前程序不是可以随 topology 发送的单个可执行文件（npm run build:binary 可生成）",
  },
  mavensOption: {
    en: "{option} is passed to your program; configure Maven's proxies and local repository in ~/.m2/settings.xml",
    zh: "{option} 会传给你的程序；Maven 的代理和本地仓库请在 ~/.m2/settings.xml 中配置",
  },
  severalPrograms: { en: "{path} contains {count} programs:", zh: "{path} 里有 {count} 个程序：" },
  whichProgram: { en: "Which one do you want to run?", zh: "运行哪一个？" },
  nextTime: { en: "To skip this question next time, run: {command}", zh: "下次可直接运行：{command}" },
  oldStorm: {
    en: "This code targets Storm {version}, so the old behaviour applies: Java serialization, even shuffling, and integers as Long.",
    zh: "这是 Storm {version} 的代码，所以保留旧的行为：Java 序列化、均匀的 shuffle、整数是 Long。",
  },
  getLibraries: { en: "download {names} from Maven Central", zh: "从 Maven Central 下载 {names}" },
  artifactLeftOut: { en: "{name} could not be downloaded and was skipped.", zh: "无法下载 {name}，已跳过。" },
  artifactReplaced: {
    en: "{name} could not be downloaded. Using release {release} instead.",
    zh: "无法下载 {name}，改用正式版 {release}。",
  },
  getArtifacts: {
    en: "download {names} and dependencies with Maven",
    zh: "用 Maven 获取 {names} 及其依赖",
  },
  nothingSubmitted: {
    en: "{program} exited without submitting a topology. It may need an argument, such as a name",
    zh: "{program} 已退出，但未提交任何 topology。该程序可能需要参数，例如名称",
  },
  noWorkers: { en: "the topology has no workers yet: {reason}", zh: "topology 尚未分配到 worker：{reason}" },
  waitsForSlots: {
    en: "it will start as soon as a slot is free; run `{command}` to see which topologies are using the slots",
    zh: "有空闲 slot 后即会启动；运行 `{command}` 查看占用 slot 的 topology",
  },
  notPlaced: { en: "nimbus has not scheduled it", zh: "nimbus 尚未调度该 topology" },
  counted: { en: "finished in {seconds} s on a dedicated cluster", zh: "在专用的集群上统计完毕，用时 {seconds} 秒" },
  staysForOthers: {
    en: 'Cluster "{name}" was left running because other topologies are using it: {topologies}.',
    zh: "集群“{name}”将继续运行，因为其上还有其他 topology：{topologies}。",
  },
  staysUp: { en: 'Cluster "{name}" is still running.', zh: "集群“{name}”将继续运行。" },
  inEachTerminal: { en: "Run this once in each terminal:", zh: "请先在每个终端中运行一次：" },
  lookAround: { en: "Things to try next:", zh: "接下来可以：" },
  lookDashboard: { en: "monitor the cluster in this terminal", zh: "在终端中实时监控集群" },
  lookPage: { en: "open the web UI", zh: "打开 Web UI" },
  lookFirstLab: {
    en: "break it and watch it recover (5 minutes)",
    zh: "制造故障并观察恢复过程（5 分钟）",
  },
  lookSecondLab: {
    en: "write your first topology in Java or TypeScript",
    zh: "用 Java 或 TypeScript 编写第一个 topology",
  },
  lookDown: { en: "remove the cluster when you are done", zh: "用完后删除集群" },

  // local
  runsHere: {
    en: 'topology "{name}" is running locally; press Ctrl-C to stop',
    zh: "topology“{name}”正在本机运行；按 Ctrl-C 停止",
  },
  runsInWorkers: {
    en: 'topology "{name}" is running in {workers|worker process|worker processes}; press Ctrl-C to stop',
    zh: "topology“{name}”正在 {workers} 个 worker 进程中运行；按 Ctrl-C 停止",
  },
  stoppedBeforeLoaded: { en: "stopped before the topology was loaded", zh: "已停止，topology 尚未加载" },
  stoppedBeforeOpen: {
    en: "stopped after {seconds} s, before all components had started",
    zh: "已在 {seconds} 秒后停止，部分组件尚未启动",
  },
  stoppedAfter: { en: "stopped after {seconds} s", zh: "{seconds} 秒后停止" },
  doneIn: { en: "done in {seconds} s", zh: "完成，用时 {seconds} 秒" },
  wroteProject: {
    en: "{folder} is ready; see its README.md for the commands",
    zh: "{folder} 已生成；用法见其中的 README.md",
  },
  worksIn: { en: "relative paths are resolved from {folder}", zh: "相对路径基于 {folder} 解析" },
  startsStorm: {
    en: "starting {program} in Apache Storm's local mode",
    zh: "{program} 正在 Apache Storm 的本地模式中启动",
  },
  opensZooKeeper: {
    en: "this program's LocalCluster starts a ZooKeeper server on port {port}, which is also reachable from other machines",
    zh: "此程序的 LocalCluster 会在端口 {port} 上启动 ZooKeeper 服务器，其他机器也能访问",
  },
  onCluster: { en: "on a cluster", zh: "在集群上运行" },
  ignoredInTopology: {
    en: '{key} has no effect in the configuration of topology "{name}", as on Apache Storm',
    zh: "topology“{name}”配置中的 {key} 不会生效（与 Apache Storm 一致）",
  },
  debugLimit: {
    en: "topology.debug is enabled; showing at most {lines} tuple log lines every {seconds} s",
    zh: "topology.debug 已打开：每 {seconds} 秒最多显示 {lines} 行 tuple 日志",
  },
  localClusterRedirected: {
    en: "The program's LocalCluster submitted the topology to the cluster. It will keep running there even if the program kills it.",
    zh: "程序的 LocalCluster 已将 topology 提交到集群。即使程序终止该 topology，它仍会在集群上运行。",
  },
  undrained: {
    en: 'topology "{name}" did not finish its pending tuples in time; those that its spouts replay may be processed twice',
    zh: "topology“{name}”未能按时处理完剩余的 tuple；被 spout 重发的那些可能会处理两次",
  },
  draining: {
    en: 'waiting for topology "{name}" to finish its pending tuples',
    zh: "正在等待 topology“{name}”处理完剩余的 tuple",
  },
  waitingForJava: {
    en: "waiting for the cluster to detect the new JDK; this can take 30 seconds",
    zh: "正在等待集群发现新的 JDK；这可能需要半分钟",
  },
  idleProgramEnded: {
    en: "The program submitted nothing further for a while, so storm-lab stopped it. Any remaining code in its main method did not run.",
    zh: "程序已有一段时间未再提交，storm-lab 已将其停止。main 方法中剩余的代码（如有）未执行。",
  },
  toBeLoaded: { en: "{file} to load", zh: "程序（{file}）启动" },
  toOpen: { en: "{components} to open", zh: "{components} 打开" },
  stillWaiting: {
    en: "still waiting for {what} ({seconds} s); press Ctrl-C to stop",
    zh: "仍在等待 {what}（已等待 {seconds} 秒）；按 Ctrl-C 停止",
  },
  inWorkers: {
    en: "run it in two processes connected by ZeroMQ",
    zh: "改用两个进程运行，进程之间通过 ZeroMQ 通信",
  },
  asJson: { en: "print results and metrics as JSON", zh: "以 JSON 输出结果和指标" },
  beginners: {
    en: "a beginner's version: what is wrong with its counts?",
    zh: "初学者的版本：它的计数有什么问题？",
  },
  metrics: { en: "metrics:", zh: "指标：" },

  // results
  boardHint: {
    en: "run `{command}` to show its results on a full-screen board",
    zh: "运行 `{command}` 在全屏看板上展示结果",
  },
  resultsHint: {
    en: "run `{command}` to see its results and output",
    zh: "运行 `{command}` 查看结果和输出",
  },
  resultsWatched: { en: "{id}   press Ctrl-C to stop watching", zh: "{id}   按 Ctrl-C 结束" },
  resultsAwaited: {
    en: 'Topology "{name}" is not running. Waiting for it to start; press Ctrl-C to cancel.',
    zh: "topology“{name}”未在运行，正在等待其启动；按 Ctrl-C 取消。",
  },

  stopping: { en: "stopping; press Ctrl-C again to exit immediately", zh: "正在停止；再按一次 Ctrl-C 立即退出" },
} as const satisfies Catalogue;
