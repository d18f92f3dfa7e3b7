/** The words of the timeline in Chinese. */

import { abbreviateSlots, type TimelineMessages } from "./english-messages.ts";
import type { FaultKind, SlotAddress, Victim } from "./events.ts";

/** Latin words have a space before the Chinese text. */
const victimLabels: Readonly<Record<Victim, string>> = {
  nimbus: "nimbus ",
  supervisor: "supervisor ",
  worker: "worker ",
  zookeeper: "ZooKeeper 服务器",
  node: "整台机器",
};

const faultMessages: Readonly<Record<FaultKind, (victim: Victim) => string>> = {
  crash: (victim) => (victim === "node" ? "断电" : `${victimLabels[victim]}被杀掉（kill -9）`),
  pause: (victim) => `${victimLabels[victim]}被冻结（kill -STOP）`,
  partition: () => "与网络断开",
  "session-expiry": (victim) => `${victimLabels[victim]}连不上 ZooKeeper，直到会话过期`,
  "clock-skew": () => "时钟不准",
};

const recoveryMessages: Readonly<Record<FaultKind, (victim: Victim) => string>> = {
  crash: (victim) => `${victimLabels[victim]}重新启动`,
  pause: (victim) => `${victimLabels[victim]}继续运行`,
  partition: () => "重新连上网络",
  "session-expiry": () => "重新连上 ZooKeeper",
  "clock-skew": () => "时钟恢复准确",
};

export const chinese: TimelineMessages = {
  events: {
    begun: ({ nodes, nimbuses, zooKeepers, seed }) =>
      `${zooKeepers} 个 ZooKeeper 服务器，${nimbuses} 个 nimbus，${nodes} 个 supervisor；种子 ${seed}`,
    "ensemble-leader": () => "成为 ZooKeeper 集群的 leader",
    "nimbus-leader": () => "成为 leader：现在由这个 nimbus 调度 topology",
    "supervisors-joined": ({ count }) => `${count} 个 supervisor 已在 ZooKeeper 注册`,
    "supervisor-joined": () => "supervisor 又出现在 ZooKeeper 里",
    "supervisor-lost": () => "supervisor 从 ZooKeeper 里消失：会话结束了",
    submit: ({ name, workers }) => `storm-lab submit：${name}，${workers} 个 worker`,
    "no-room": () => "没有提交：剩下的 slot 不够再运行一个 topology",
    kill: ({ name, waitSecs }) => `storm-lab kill ${name} -w ${waitSecs}`,
    rebalance: ({ name, workers }) => `storm-lab rebalance ${name} -n ${workers}`,
    "asks-again": ({ why }) => `还没有应答，再问一次：${why}`,
    "topology-created": ({ id }) => `激活 ${id}`,
    "topology-status": ({ id, status }) => `${id} 的状态是 ${status}`,
    "topology-removed": ({ id }) => `已结束 ${id}：收回它的 slot`,
    assigned: ({ id, places }) => `把 ${id} 分配到 ${formatSlots(places)}`,
    reassigned: ({ id, given, taken, workers }) =>
      `重新分配 ${id}：${describeMove(given, taken)}；现在有 ${workers} 个 worker`,
    "workers-started": ({ id, places }) => describeWorkers(id, places, "启动"),
    "workers-ended": ({ id, places }) => describeWorkers(id, places, "结束"),
    "tuples-flow": ({ id }) => `${id} 有一个句子被 ack：tuple 在流动`,
    fault: ({ fault, victim, forMs, skewMs, port, peer }) => {
      if (peer !== undefined) return `! 与 ${peer} 之间的网络断开`;
      const by = skewMs === undefined ? "" : `，偏差 ${skewMs > 0 ? "+" : "-"}${formatSeconds(Math.abs(skewMs))}`;
      const lasts =
        forMs === null || (victim === "worker" && fault === "crash") ? "" : `，持续 ${formatSeconds(forMs)}`;
      return `! ${port === undefined ? "" : `端口 ${port} 的 `}${faultMessages[fault](victim)}${by}${lasts}`;
    },
    "fault-over": ({ fault, victim }) => `  ${recoveryMessages[fault](victim)}`,
    "faults-cease": () => "故障已全部解除：所有机器都已开机、联网，时间准确",
    healed: ({ tookMs }) => `最后一个故障之后 ${formatSeconds(tookMs)}，一切恢复正常，并保持下去`,
    swept: ({ topologies }) => `${topologies} 个已结束的 topology 在 ZooKeeper 里没有留下任何东西`,
    violation: ({ what }) => `错误：${what}`,
  },
  checks: {
    converged: ({ tookMs, withinMs }) =>
      `最后一个故障之后 ${formatSeconds(withinMs)}内集群恢复正常（用了 ${formatSeconds(tookMs)}）`,
    "one-owner-a-slot": ({ assignments }) => `每个 slot 只属于一个 topology，${assignments} 次分配都是如此`,
    "killed-is-killed": ({ topologies }) => `没有 worker 还在运行已结束的 topology（结束了 ${topologies} 个）`,
    "nothing-left": () => "已结束的 topology 在 ZooKeeper 里没有留下任何东西",
    "one-writer": ({ writes, leaders, transactions }) =>
      `只有当选 leader 的 nimbus 写入：${leaders} 任 leader 写了 ${writes} 次，共 ${transactions} 个事务`,
    "as-told": ({ answers }) => `nimbus 的回答都属实：共 ${answers} 个`,
    tuples: ({ acked }) => `每个 topology 的 tuple 又在流动（共有 ${acked} 个句子被 ack）`,
  },
  actors: { cluster: "cluster", nodes: "workers", nimbus: "nimbus", student: "student" },
  verdict: ({ well, checks, faults, nodes, seed, virtualMs }) => {
    const count = Object.values(faults).reduce((sum, each) => sum + each, 0);
    const what = `${nodes} 个节点，虚拟时间 ${formatSeconds(virtualMs)}，${count} 个故障（种子 ${seed}）`;
    const held = checks.filter(({ holds }) => holds).length;
    return well ? `${held} 条保证全部守住：${what}` : `${checks.length} 条保证守住了 ${held} 条：${what}`;
  },
  seconds: formatSeconds,
};

function describeWorkers(id: string, slots: readonly SlotAddress[], verb: string): string {
  const [only] = slots;
  if (slots.length === 1 && only !== undefined) return `端口 ${only.port} 的 worker ${verb}：${id}`;
  return `${id} 的 ${slots.length} 个 worker ${verb}：${formatSlots(slots)}`;
}

function describeMove(given: readonly SlotAddress[], taken: readonly SlotAddress[]): string {
  if (given.length === 0 && taken.length === 0) return "slot 不变，executor 换了";
  if (given.length === 0) return `去掉 ${formatSlots(taken)}`;
  if (taken.length === 0) return `增加 ${formatSlots(given)}`;
  return `从 ${formatSlots(taken)} 换到 ${formatSlots(given)}`;
}

function formatSlots(slots: readonly SlotAddress[]): string {
  const { named, more } = abbreviateSlots(slots);
  if (slots.length === 0) return "没有 slot";
  return `${named}${more > 0 ? ` 等 ${slots.length} 处` : ""}`;
}

function formatSeconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} 秒`;
}
