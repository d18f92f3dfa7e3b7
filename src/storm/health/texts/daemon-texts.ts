/** The messages for health problems of daemons. */
import { schedulerFailureText } from "../../../platform/i18n/storm-texts.ts";
import type { ProblemText } from "./problem-text.ts";

export const daemonTexts = {
  "SL-DOCTOR-STOPPED": {
    what: { en: "{process} on {node} is not running{error}", zh: "{node} 上的 {process} 未在运行{error}" },
    why: { en: "it was stopped, was killed, or crashed", zh: "进程已被停止、被杀掉或已崩溃" },
    hint: { en: "storm-lab start", zh: "storm-lab start" },
  },
  "SL-DOCTOR-PAUSED": {
    what: { en: "{process} is paused", zh: "{process} 已暂停" },
    why: {
      en: "it was frozen by `storm-lab fault pause` or Ctrl-Z, so its connections stay open but it does not respond",
      zh: "进程被 `storm-lab fault pause` 或 Ctrl-Z 冻结：连接保持打开，但不再响应",
    },
    hint: { en: "storm-lab resume", zh: "storm-lab resume" },
  },
  "SL-DOCTOR-NETWORK-FAULT": {
    what: { en: "an injected {fault} is active between {a} and {b}", zh: "{a} 与 {b} 之间存在注入的{fault}" },
    why: {
      en: "it was injected with `storm-lab fault partition` or `storm-lab fault delay` and has not been healed",
      zh: "该故障由 `storm-lab fault partition` 或 `storm-lab fault delay` 注入，尚未恢复",
    },
    hint: { en: "storm-lab fault heal", zh: "storm-lab fault heal" },
  },
  "SL-DOCTOR-SUPERVISOR": {
    what: {
      en: "{process} is running but is not registered with nimbus",
      zh: "{process} 正在运行，但未向 nimbus 注册",
    },
    why: {
      en: "its ZooKeeper session has ended, or its storm.yaml specifies a different ZooKeeper or storm.zookeeper.root",
      zh: "其 ZooKeeper 会话已断开，或其 storm.yaml 指定了不同的 ZooKeeper 或 storm.zookeeper.root",
    },
    hint: {
      en: "check its log, and compare its storm.yaml with the one on nimbus",
      zh: "请查看其日志，并与 nimbus 的 storm.yaml 进行比较",
    },
  },
  "SL-DOCTOR-CODE-LOST": {
    what: {
      en: 'no nimbus can become the leader, because none has the code for topology "{topology}"',
      zh: "没有 nimbus 能成为 leader，因为它们都没有 {topology} 的代码",
    },
    why: {
      en: "the code is not on the nimbus disk, for example after reverting to a snapshot, and a leader needs the code for every topology",
      zh: "nimbus 的磁盘上没有该代码（例如恢复快照之后），而 leader 必须持有所有 topology 的代码",
    },
    hint: {
      en: "run `storm-lab doctor --fix` to fetch the code from a supervisor",
      zh: "运行 `storm-lab doctor --fix` 从 supervisor 取回代码",
    },
  },
  "SL-DOCTOR-NIMBUS-LEADER": {
    what: { en: "no leader nimbus found (nimbus.seeds: {seeds})", zh: "未找到 nimbus leader（nimbus.seeds：{seeds}）" },
    why: {
      en: "nimbus is not running or has only just started, or nimbus.seeds lists the wrong machines",
      zh: "nimbus 未运行或刚刚启动，或 nimbus.seeds 指向了其他机器",
    },
    hint: { en: "start nimbus and check its log", zh: "请启动 nimbus 并查看其日志" },
  },
  "SL-DOCTOR-DRPC-FUNCTION": {
    what: {
      en: 'a call to function "{name}" has been waiting for {seconds} s, and no topology has picked it up',
      zh: "对函数“{name}”的调用已等待 {seconds} 秒，仍没有 topology 接收",
    },
    why: {
      en: "no active worker provides this function, or its name is spelt differently there, so the call hangs until it times out",
      zh: "没有正在工作的 worker 提供该函数，或函数名拼写不一致，调用会一直等待直至超时",
    },
    hint: {
      en: "if the topology is not listed by `storm-lab list`, submit it; otherwise check the name of the function",
      zh: "如果 `storm-lab list` 中没有该 topology，请先提交；否则请核对函数名",
    },
  },
  "SL-DOCTOR-ZK-DOWN": {
    what: {
      en: "ZooKeeper server {server} is running but not serving clients",
      zh: "ZooKeeper 服务器 {server} 在运行，但不提供服务",
    },
    why: {
      en: "it cannot find a leader among the other servers, or it is frozen",
      zh: "该服务器未能在其他服务器中找到 leader，或已被冻结",
    },
    hint: {
      en: "check again in 10 seconds; if this persists, check its log",
      zh: "请在 10 秒后再次检查；如果问题仍然存在，请查看其日志",
    },
  },
  "SL-DOCTOR-ZK-MAJORITY": {
    what: {
      en: "only {running} of {servers} ZooKeeper servers are running; {needed} are needed",
      zh: "{servers} 台 ZooKeeper 服务器中只有 {running} 台在运行，至少需要 {needed} 台",
    },
    why: {
      en: "without a quorum, ZooKeeper cannot serve requests, so topologies cannot be started or killed",
      zh: "运行的服务器未过半时，ZooKeeper 无法处理请求，因此无法启动或终止 topology",
    },
    hint: {
      en: "start or resume servers until more than half of them are running",
      zh: "启动或恢复服务器，直到超过半数在运行",
    },
  },
  "SL-DOCTOR-ZK-APART": {
    what: {
      en: "{running} of {servers} ZooKeeper servers are running, but there is no leader",
      zh: "{servers} 台 ZooKeeper 服务器有 {running} 台在运行，但没有选出 leader",
    },
    why: {
      en: "they cannot reach each other, or they have just started and are still electing a leader",
      zh: "服务器之间无法连接，或刚刚启动、仍在选举",
    },
    hint: {
      en: `check again in 10 seconds; if this persists, compare the server.N lines and check that the servers can reach \
each other's ports`,
      zh: "请在 10 秒后再次检查；如果问题仍然存在，请比较各 server.N 行，并检查服务器之间的端口是否互通",
    },
  },
  "SL-DOCTOR-NO-SLOTS": {
    what: {
      en: "the supervisor on {host} is not offering any slots: {problem}",
      zh: "{host} 上的 supervisor 不提供 slot：{problem}",
    },
    why: {
      en: "workers cannot run on a node whose disk is not writable or whose health check fails",
      zh: "节点的磁盘无法写入，或健康检查没有通过，worker 就无法在上面运行",
    },
    hint: {
      en: "free up space on that disk, or fix the problem reported by the health check; the supervisor will then offer its slots again",
      zh: "在那块磁盘上腾出空间，或解决健康检查报告的问题；之后 supervisor 会重新提供 slot",
    },
  },
  "SL-DOCTOR-SILENT": {
    what: { en: "{process} on {node} is not responding", zh: "{node} 上的 {process} 无响应" },
    why: {
      en: "it has exited, is frozen or overloaded, or is blocked by the network or a firewall",
      zh: "进程已退出、被冻结或负载过高，也可能被网络或防火墙拦截",
    },
    hint: { en: "make sure that it is running, and check its log", zh: "请确认进程正在运行，并查看其日志" },
  },
  "SL-DOCTOR-OWN-SERVER": {
    what: {
      en: "your {title} at {address} is not responding or rejected the login",
      zh: "{address} 上的 {title} 无响应，或拒绝了登录",
    },
    why: {
      en: "cluster.yaml lists it as an external server, which storm-lab never starts",
      zh: "cluster.yaml 将其指定为外部服务器，storm-lab 不会启动该服务器",
    },
    hint: {
      en: "start the server, or correct its address, user or password in cluster.yaml and run `up` again",
      zh: "请启动该服务器，或修改 cluster.yaml 中的地址、用户名或密码后重新运行 `up`",
    },
  },
  "SL-DOCTOR-OTHER-CLUSTER": {
    what: { en: "the nimbus at {address} belongs to another cluster", zh: "{address} 上的 nimbus 属于另一个集群" },
    why: {
      en: "your cluster is not running there, and the other cluster has taken its address",
      zh: "你的集群未在运行，其地址已被另一个集群占用",
    },
    hint: {
      en: "run `storm-lab up --ports free` to start your cluster on other ports",
      zh: "运行 `storm-lab up --ports free` 在其他端口上启动你的集群",
    },
  },
  "SL-DOCTOR-SCHEDULER": {
    what: schedulerFailureText,
    why: {
      en: "the scheduler in storm.scheduler threw an error or returned an invalid result",
      zh: "storm.scheduler 指定的调度器抛出了错误，或给出了无效的结果",
    },
    hint: { en: "fix the scheduler file, then run `storm-lab up`", zh: "请修改调度器文件，然后运行 `storm-lab up`" },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
