/** The texts of a simulation's timeline, of its checks, and of its verdict. */

import { pluralize, verbatim } from "../../platform/base/index.ts";
import { type Language, padEnd, type Text } from "../../platform/i18n/index.ts";
import type { Check, EventBody, FaultKind, SimulationEvent, SimulationReport, SlotAddress, Victim } from "./events.ts";

/** Returns one line of the timeline: when, who, what. */
export function formatEventLine(event: SimulationEvent, language: Language): string {
  const time = describeSeconds(event.atMs)[language];
  const actor = actorNames[event.actor]?.[language] ?? event.actor;
  const describe = eventMessages[event.event] as (event: SimulationEvent) => Text;
  return `${time.padStart(timeWidth)}  ${padEnd(actor, actorWidth)} ${describe(event)[language]}`.trimEnd();
}

export function describeCheck(check: Check): Text {
  const describe = checkMessages[check.check] as (check: Check) => Text;
  return describe(check);
}

export function describeVerdict({ passed, checks, faults, nodes, seed, virtualMs }: SimulationReport): Text {
  const count = Object.values(faults).reduce((sum, each) => sum + each, 0);
  const time = describeSeconds(virtualMs);
  const run = {
    en: `${pluralize(count, "fault")} on ${pluralize(nodes, "node")} in ${time.en} of virtual time (seed ${seed})`,
    zh: `${nodes} 个节点，虚拟时间 ${time.zh}，${count} 个故障（种子 ${seed}）`,
  };
  const held = checks.filter(({ holds }) => holds).length;
  if (passed) return { en: `All ${held} invariants held: ${run.en}`, zh: `${held} 条不变式全部成立：${run.zh}` };
  return {
    en: `${held} of ${checks.length} invariants held: ${run.en}`,
    zh: `${checks.length} 条不变式中有 ${held} 条成立：${run.zh}`,
  };
}

type Variant<T, K extends string, V extends string> = Extract<T, Readonly<Record<K, V>>>;

const timeWidth = 9;
const actorWidth = 9;
/** The translated actor names. All other actors are hosts, whose names are not translated. */
const actorNames: Readonly<Record<string, Text>> = {
  cluster: { en: "cluster", zh: "集群" },
  student: { en: "student", zh: "学生" },
  nodes: { en: "workers", zh: "worker" },
};
/** The maximum number of slots that the timeline lists by name. Above it, only the count is shown. */
const slotsMax = 6;

const healthyWithoutFaults: Text = {
  en: "the cluster is healthy, and had no faults",
  zh: "集群运行正常，没有发生过故障",
};

const eventMessages: { readonly [E in EventBody["event"]]: (event: Variant<SimulationEvent, "event", E>) => Text } = {
  started: ({ nodes, nimbuses, zooKeepers, seed }) => ({
    en: `${zooKeepers} ZooKeeper servers, ${nimbuses} nimbuses, ${pluralize(nodes, "supervisor")}; seed ${seed}`,
    zh: `${zooKeepers} 个 ZooKeeper 服务器，${nimbuses} 个 nimbus，${nodes} 个 supervisor；种子 ${seed}`,
  }),
  "ensemble-leader": () => ({ en: "becomes the ZooKeeper leader", zh: "成为 ZooKeeper 集群的 leader" }),
  "nimbus-leader": () => ({
    en: "gains leadership and now schedules topologies",
    zh: "成为 leader：现在由这个 nimbus 调度 topology",
  }),
  "supervisors-joined": ({ count }) => ({
    en: `${pluralize(count, "supervisor")} registered in ZooKeeper`,
    zh: `${count} 个 supervisor 已在 ZooKeeper 注册`,
  }),
  "supervisor-joined": () => ({
    en: "supervisor registers in ZooKeeper again",
    zh: "supervisor 重新在 ZooKeeper 注册",
  }),
  "supervisor-lost": () => ({
    en: "supervisor disappears from ZooKeeper: its session expired",
    zh: "supervisor 已从 ZooKeeper 中消失：会话已过期",
  }),
  submit: ({ name, workers }) => ({
    en: `storm-lab submit: ${name}, ${pluralize(workers, "worker")}`,
    zh: `storm-lab submit：${name}，${workers} 个 worker`,
  }),
  "no-free-slots": () => ({
    en: "skips a submit: not enough free slots for another topology",
    zh: "未提交：剩余 slot 不足以再运行一个 topology",
  }),
  kill: ({ name, waitSecs }) => verbatim(`storm-lab kill ${name} -w ${waitSecs}`),
  rebalance: ({ name, workers }) => verbatim(`storm-lab rebalance ${name} -n ${workers}`),
  "request-retried": ({ why }) => ({ en: `no response yet, retrying: ${why}`, zh: `尚无响应，正在重试：${why}` }),
  "topology-created": ({ id }) => ({ en: `activates ${id}`, zh: `激活 ${id}` }),
  "topology-status": ({ id, status }) => ({ en: `${id} is ${status}`, zh: `${id} 的状态是 ${status}` }),
  "topology-removed": ({ id }) => ({
    en: `killed ${id}: its slots are free again`,
    zh: `已终止 ${id}，其 slot 已释放`,
  }),
  assigned: ({ id, slots }) => ({
    en: `assigns ${id} to ${describeSlots(slots).en}`,
    zh: `把 ${id} 分配到 ${describeSlots(slots).zh}`,
  }),
  reassigned: ({ id, addedSlots, removedSlots, workers }) => ({
    en: `reassigns ${id}: ${describeMove(addedSlots, removedSlots).en}; now ${pluralize(workers, "worker")}`,
    zh: `重新分配 ${id}：${describeMove(addedSlots, removedSlots).zh}；现在有 ${workers} 个 worker`,
  }),
  "workers-started": ({ id, slots }) => describeWorkers(id, slots, { en: "start", zh: "启动" }),
  "workers-ended": ({ id, slots }) => describeWorkers(id, slots, { en: "exit", zh: "退出" }),
  "worker-restarted": ({ id, port }) => ({
    en: `supervisor restarts the worker on port ${port}: ${id}`,
    zh: `supervisor 重启了端口 ${port} 的 worker：${id}`,
  }),
  "counts-lost": ({ words, total }) => ({
    en: `  its in-memory counts are lost (${pluralize(words, "word")}, ${total} in total): acked sentences are not replayed`,
    zh: `  它内存中的计数已丢失（${words} 个单词，共 ${total} 次）：已 ack 的句子不会重发`,
  }),
  "tuples-flow-again": describeFlowAgain,
  "tuples-flow": ({ id }) => ({
    en: `tuples are flowing: a sentence was acked in ${id}`,
    zh: `tuple 正在流动：${id} 中有句子被 ack`,
  }),
  fault: describeFault,
  "fault-ended": ({ fault, victim }) => {
    const { en, zh } = recoveryMessages[fault](victim);
    return { en: `  ${en}`, zh: `  ${zh}` };
  },
  "faults-stopped": ({ hadFaults }) =>
    hadFaults
      ? {
          en: "all faults are cleared: every machine is on and connected, with the correct time",
          zh: "故障已全部解除：所有机器都已开机、联网，时间准确",
        }
      : { en: "the final checks begin, with no fault left to clear", zh: "开始最后的检查，此时没有需要解除的故障" },
  healed: ({ tookMs }) =>
    tookMs === null
      ? healthyWithoutFaults
      : {
          en: `the cluster is healthy: it recovered ${describeSeconds(tookMs).en} after the last fault ended`,
          zh: `集群运行正常：它在最后一个故障结束之后 ${describeSeconds(tookMs).zh}恢复`,
        },
  "cleaned-up": ({ topologies }) => ({
    en: `the data of ${pluralize(topologies, "killed topology", "killed topologies")} has been removed from ZooKeeper`,
    zh: `${topologies} 个已终止的 topology 的数据已从 ZooKeeper 中清除`,
  }),
  violation: ({ what }) => ({ en: `VIOLATION: ${what}`, zh: `错误：${what}` }),
};

const checkMessages: { readonly [C in Check["check"]]: (check: Variant<Check, "check", C>) => Text } = {
  converged: ({ tookMs, withinMs }) =>
    tookMs === null
      ? healthyWithoutFaults
      : {
          en: `the cluster recovers within ${describeSeconds(withinMs).en} of the last fault (it took ${describeSeconds(tookMs).en})`,
          zh: `最后一个故障之后 ${describeSeconds(withinMs).zh}内集群恢复正常（用了 ${describeSeconds(tookMs).zh}）`,
        },
  "one-owner-per-slot": ({ assignments }) => ({
    en: `each slot has one owner in ${assignments === 1 ? "the only assignment" : `all ${assignments} assignments`}`,
    zh: `每个 slot 只属于一个 topology，${assignments} 次分配都是如此`,
  }),
  "killed-stays-killed": ({ topologies }) => ({
    en: `no worker is running a killed topology (${pluralize(topologies, "topology was", "topologies were")} killed)`,
    zh: `没有 worker 仍在运行已终止的 topology（共终止 ${topologies} 个）`,
  }),
  "nothing-left": () => ({
    en: "ZooKeeper holds no data for killed topologies",
    zh: "ZooKeeper 中没有已终止 topology 的残留数据",
  }),
  "one-writer": ({ writes, leaders, transactions }) => ({
    en: `only the leader nimbus writes: ${writes} writes in ${pluralize(leaders, "leader term")}, out of ${transactions} transactions`,
    zh: `只有当选 leader 的 nimbus 写入：${leaders} 任 leader 写了 ${writes} 次，共 ${transactions} 个事务`,
  }),
  "responses-match-state": ({ answers }) => ({
    en: `every nimbus response matched the cluster state (${pluralize(answers, "response")})`,
    zh: `nimbus 的响应均与集群状态一致（共 ${answers} 个）`,
  }),
  tuples: ({ acked }) =>
    acked === 0
      ? { en: "no topology processed any tuples", zh: "没有 topology 处理过 tuple" }
      : {
          en: `tuples are flowing in every topology (${acked} sentences acked in total)`,
          zh: `所有 topology 的 tuple 都在流动（共 ${acked} 个句子被 ack）`,
        },
};

/** The names of the victims. The trailing spaces separate a Latin word from the Chinese text that follows it. */
const victimLabels: Readonly<Record<Victim, Text>> = {
  nimbus: { en: "nimbus", zh: "nimbus " },
  supervisor: { en: "supervisor", zh: "supervisor " },
  worker: { en: "worker", zh: "worker " },
  zookeeper: { en: "ZooKeeper server", zh: "ZooKeeper 服务器" },
  node: { en: "whole machine", zh: "整台机器" },
};

const faultMessages: Readonly<Record<FaultKind, (victim: Victim) => Text>> = {
  crash: (victim) => ({
    en: victim === "node" ? "power fails" : `${victimLabels[victim].en} is killed (kill -9)`,
    zh: victim === "node" ? "断电" : `${victimLabels[victim].zh}被杀掉（kill -9）`,
  }),
  pause: (victim) => ({
    en: `${victimLabels[victim].en} freezes (kill -STOP)`,
    zh: `${victimLabels[victim].zh}被冻结（kill -STOP）`,
  }),
  partition: () => ({ en: "is cut off from the network", zh: "与网络断开" }),
  "session-expiry": (victim) => ({
    en: `${victimLabels[victim].en} is cut off from ZooKeeper until its session expires`,
    zh: `${victimLabels[victim].zh}与 ZooKeeper 断开，直到会话过期`,
  }),
  "clock-skew": () => ({ en: "clock is off", zh: "时钟不准" }),
};

const recoveryMessages: Readonly<Record<FaultKind, (victim: Victim) => Text>> = {
  crash: (victim) => ({ en: `${victimLabels[victim].en} is restarted`, zh: `${victimLabels[victim].zh}重新启动` }),
  pause: (victim) => ({ en: `${victimLabels[victim].en} resumes`, zh: `${victimLabels[victim].zh}继续运行` }),
  partition: () => ({ en: "reconnects to the network", zh: "重新连上网络" }),
  "session-expiry": () => ({ en: "reconnects to ZooKeeper", zh: "重新连上 ZooKeeper" }),
  "clock-skew": () => ({ en: "clock is correct again", zh: "时钟恢复准确" }),
};

function describeFault({ fault, victim, forMs, skewMs, port, peer }: Variant<EventBody, "event", "fault">): Text {
  if (peer !== undefined) return { en: `! is cut off from ${peer}`, zh: `! 与 ${peer} 之间的网络断开` };
  let text = faultMessages[fault](victim);
  if (port !== undefined) text = { en: `${text.en} on port ${port}`, zh: `端口 ${port} 的 ${text.zh}` };
  if (skewMs !== undefined) {
    const sign = skewMs > 0 ? "+" : "-";
    const skew = describeSeconds(Math.abs(skewMs));
    text = { en: `${text.en} by ${sign}${skew.en}`, zh: `${text.zh}，偏差 ${sign}${skew.zh}` };
  }
  if (forMs !== null && !(victim === "worker" && fault === "crash")) {
    const duration = describeSeconds(forMs);
    text = { en: `${text.en}, for ${duration.en}`, zh: `${text.zh}，持续 ${duration.zh}` };
  }
  return { en: `! ${text.en}`, zh: `! ${text.zh}` };
}

function describeFlowAgain({ id, atMs, gapMs, faultMs }: Variant<SimulationEvent, "event", "tuples-flow-again">): Text {
  if (faultMs === null) {
    const gap = describeSeconds(gapMs);
    return {
      en: `tuples are flowing again in ${id}, after ${gap.en} without an ack`,
      zh: `${id} 的 tuple 恢复流动，此前 ${gap.zh}没有 ack`,
    };
  }
  const fault = describeSeconds(faultMs);
  const took = describeSeconds(atMs - faultMs);
  return {
    en: `tuples are flowing again in ${id}, ${took.en} after the fault at ${fault.en}`,
    zh: `${id} 的 tuple 恢复流动，距第 ${fault.zh}的故障 ${took.zh}`,
  };
}

function describeWorkers(id: string, slots: readonly SlotAddress[], verb: Text): Text {
  const [only] = slots;
  if (slots.length === 1 && only !== undefined)
    return {
      en: `worker ${verb.en}s on port ${only.port}: ${id}`,
      zh: `端口 ${only.port} 的 worker ${verb.zh}：${id}`,
    };
  const where = describeSlots(slots);
  return {
    en: `${slots.length} workers of ${id} ${verb.en}: ${where.en}`,
    zh: `${id} 的 ${slots.length} 个 worker ${verb.zh}：${where.zh}`,
  };
}

function describeMove(addedSlots: readonly SlotAddress[], removedSlots: readonly SlotAddress[]): Text {
  const from = describeSlots(removedSlots);
  const to = describeSlots(addedSlots);
  if (addedSlots.length === 0 && removedSlots.length === 0)
    return { en: "same slots, different executors", zh: "slot 不变，executor 有调整" };
  if (addedSlots.length === 0) return { en: `removed ${from.en}`, zh: `去掉 ${from.zh}` };
  if (removedSlots.length === 0) return { en: `added ${to.en}`, zh: `增加 ${to.zh}` };
  return { en: `from ${from.en} to ${to.en}`, zh: `从 ${from.zh} 换到 ${to.zh}` };
}

function describeSlots(slots: readonly SlotAddress[]): Text {
  if (slots.length === 0) return { en: "no slot", zh: "没有 slot" };
  const named = slots
    .slice(0, slotsMax)
    .map(({ host, port }) => `${host}:${port}`)
    .join(" ");
  if (slots.length <= slotsMax) return verbatim(named);
  return { en: `${named} and ${slots.length - slotsMax} more`, zh: `${named} 等 ${slots.length} 处` };
}

function describeSeconds(ms: number): Text {
  const seconds = (ms / 1000).toFixed(1);
  return { en: `${seconds} s`, zh: `${seconds} 秒` };
}
