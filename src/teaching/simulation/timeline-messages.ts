/** The texts of a simulation's timeline, of its checks, and of its verdict. */

import { pluralize, verbatim } from "../../platform/base/index.ts";
import { type Language, padEnd, type Text } from "../../platform/i18n/index.ts";
import type { Check, EventBody, FaultKind, SimulationEvent, SimulationReport, SlotAddress, Victim } from "./events.ts";

/** Returns one line of the timeline: when, who, what. */
export function formatEventLine(event: SimulationEvent, language: Language): string {
  const time = describeSeconds(event.atMs)[language];
  const actor = actorNames[event.actor]?.[language] ?? event.actor;
  const describe = eventMessages[event.event] as (event: EventBody) => Text;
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
  if (passed) return { en: `All ${held} promises held: ${run.en}`, zh: `${held} 条保证全部守住：${run.zh}` };
  return {
    en: `${held} of ${checks.length} promises held: ${run.en}`,
    zh: `${checks.length} 条保证守住了 ${held} 条：${run.zh}`,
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

const eventMessages: { readonly [E in EventBody["event"]]: (event: Variant<EventBody, "event", E>) => Text } = {
  started: ({ nodes, nimbuses, zooKeepers, seed }) => ({
    en: `${zooKeepers} ZooKeeper servers, ${nimbuses} nimbuses, ${pluralize(nodes, "supervisor")}; seed ${seed}`,
    zh: `${zooKeepers} 个 ZooKeeper 服务器，${nimbuses} 个 nimbus，${nodes} 个 supervisor；种子 ${seed}`,
  }),
  "ensemble-leader": () => ({ en: "leads the ZooKeeper ensemble", zh: "成为 ZooKeeper 集群的 leader" }),
  "nimbus-leader": () => ({
    en: "gained leadership: it is the nimbus that places topologies now",
    zh: "成为 leader：现在由这个 nimbus 调度 topology",
  }),
  "supervisors-joined": ({ count }) => ({
    en: `${pluralize(count, "supervisor")} registered in ZooKeeper`,
    zh: `${count} 个 supervisor 已在 ZooKeeper 注册`,
  }),
  "supervisor-joined": () => ({ en: "supervisor is back in ZooKeeper", zh: "supervisor 又出现在 ZooKeeper 里" }),
  "supervisor-lost": () => ({
    en: "supervisor is gone from ZooKeeper: its session ended",
    zh: "supervisor 从 ZooKeeper 里消失：会话结束了",
  }),
  submit: ({ name, workers }) => ({
    en: `storm-lab submit: ${name}, ${pluralize(workers, "worker")}`,
    zh: `storm-lab submit：${name}，${workers} 个 worker`,
  }),
  "no-free-slots": () => ({
    en: "submits nothing: another topology would not get all its slots",
    zh: "没有提交：剩下的 slot 不够再运行一个 topology",
  }),
  kill: ({ name, waitSecs }) => verbatim(`storm-lab kill ${name} -w ${waitSecs}`),
  rebalance: ({ name, workers }) => verbatim(`storm-lab rebalance ${name} -n ${workers}`),
  "request-retried": ({ why }) => ({ en: `no response yet, retrying: ${why}`, zh: `还没有应答，再问一次：${why}` }),
  "topology-created": ({ id }) => ({ en: `activates ${id}`, zh: `激活 ${id}` }),
  "topology-status": ({ id, status }) => ({ en: `${id} is ${status}`, zh: `${id} 的状态是 ${status}` }),
  "topology-removed": ({ id }) => ({ en: `killed ${id}: its slots are free again`, zh: `已结束 ${id}：收回它的 slot` }),
  assigned: ({ id, slots }) => ({
    en: `assigns ${id} to ${describeSlots(slots).en}`,
    zh: `把 ${id} 分配到 ${describeSlots(slots).zh}`,
  }),
  reassigned: ({ id, addedSlots, removedSlots, workers }) => ({
    en: `reassigns ${id}: ${describeMove(addedSlots, removedSlots).en}; ${pluralize(workers, "worker")} now`,
    zh: `重新分配 ${id}：${describeMove(addedSlots, removedSlots).zh}；现在有 ${workers} 个 worker`,
  }),
  "workers-started": ({ id, slots }) => describeWorkers(id, slots, { en: "start", zh: "启动" }),
  "workers-ended": ({ id, slots }) => describeWorkers(id, slots, { en: "end", zh: "结束" }),
  "tuples-flow": ({ id }) => ({
    en: `a sentence of ${id} was acked: tuples flow`,
    zh: `${id} 有一个句子被 ack：tuple 在流动`,
  }),
  fault: describeFault,
  "fault-ended": ({ fault, victim }) => {
    const { en, zh } = recoveryMessages[fault](victim);
    return { en: `  ${en}`, zh: `  ${zh}` };
  },
  "faults-stopped": () => ({
    en: "the faults end: all machines are on, connected, and have the right time",
    zh: "故障已全部解除：所有机器都已开机、联网，时间准确",
  }),
  healed: ({ tookMs }) => ({
    en: `the cluster works again ${describeSeconds(tookMs).en} after the last fault, and keeps working`,
    zh: `最后一个故障之后 ${describeSeconds(tookMs).zh}，一切恢复正常，并保持下去`,
  }),
  "cleaned-up": ({ topologies }) => ({
    en: `ZooKeeper has no data of ${pluralize(topologies, "killed topology", "killed topologies")} any more`,
    zh: `${topologies} 个已结束的 topology 在 ZooKeeper 里没有留下任何东西`,
  }),
  violation: ({ what }) => ({ en: `WRONG: ${what}`, zh: `错误：${what}` }),
};

const checkMessages: { readonly [C in Check["check"]]: (check: Variant<Check, "check", C>) => Text } = {
  converged: ({ tookMs, withinMs }) => ({
    en: `the cluster works again within ${describeSeconds(withinMs).en} after the last fault (it took ${describeSeconds(tookMs).en})`,
    zh: `最后一个故障之后 ${describeSeconds(withinMs).zh}内集群恢复正常（用了 ${describeSeconds(tookMs).zh}）`,
  }),
  "one-owner-per-slot": ({ assignments }) => ({
    en: `each slot has one owner in ${assignments === 1 ? "the only assignment" : `all ${assignments} assignments`}`,
    zh: `每个 slot 只属于一个 topology，${assignments} 次分配都是如此`,
  }),
  "killed-stays-killed": ({ topologies }) => ({
    en: `no worker runs a topology that was killed (${pluralize(topologies, "topology was", "topologies were")} killed)`,
    zh: `没有 worker 还在运行已结束的 topology（结束了 ${topologies} 个）`,
  }),
  "nothing-left": () => ({
    en: "ZooKeeper has no data of killed topologies",
    zh: "已结束的 topology 在 ZooKeeper 里没有留下任何东西",
  }),
  "one-writer": ({ writes, leaders, transactions }) => ({
    en: `only the nimbus that leads writes: ${writes} writes under ${pluralize(leaders, "leadership")}, of ${transactions} transactions`,
    zh: `只有当选 leader 的 nimbus 写入：${leaders} 任 leader 写了 ${writes} 次，共 ${transactions} 个事务`,
  }),
  "responses-match-state": ({ answers }) => ({
    en: `nimbus gave only true answers: ${pluralize(answers, "answer")}`,
    zh: `nimbus 的回答都属实：共 ${answers} 个`,
  }),
  tuples: ({ acked }) => ({
    en: `tuples flow again in every topology (${acked} sentences were acked in all)`,
    zh: `每个 topology 的 tuple 又在流动（共有 ${acked} 个句子被 ack）`,
  }),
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
    en: `${victimLabels[victim].en} is cut off from ZooKeeper until its session ends`,
    zh: `${victimLabels[victim].zh}连不上 ZooKeeper，直到会话过期`,
  }),
  "clock-skew": () => ({ en: "clock is wrong", zh: "时钟不准" }),
};

const recoveryMessages: Readonly<Record<FaultKind, (victim: Victim) => Text>> = {
  crash: (victim) => ({ en: `${victimLabels[victim].en} is started again`, zh: `${victimLabels[victim].zh}重新启动` }),
  pause: (victim) => ({ en: `${victimLabels[victim].en} resumes`, zh: `${victimLabels[victim].zh}继续运行` }),
  partition: () => ({ en: "reaches the network again", zh: "重新连上网络" }),
  "session-expiry": () => ({ en: "reaches ZooKeeper again", zh: "重新连上 ZooKeeper" }),
  "clock-skew": () => ({ en: "clock is right again", zh: "时钟恢复准确" }),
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

function describeWorkers(id: string, slots: readonly SlotAddress[], verb: Text): Text {
  const [only] = slots;
  if (slots.length === 1 && only !== undefined)
    return {
      en: `worker ${verb.en}s on port ${only.port}: ${id}`,
      zh: `端口 ${only.port} 的 worker ${verb.zh}：${id}`,
    };
  const where = describeSlots(slots);
  return {
    en: `${slots.length} workers ${verb.en} of ${id}: ${where.en}`,
    zh: `${id} 的 ${slots.length} 个 worker ${verb.zh}：${where.zh}`,
  };
}

function describeMove(addedSlots: readonly SlotAddress[], removedSlots: readonly SlotAddress[]): Text {
  const from = describeSlots(removedSlots);
  const to = describeSlots(addedSlots);
  if (addedSlots.length === 0 && removedSlots.length === 0)
    return { en: "the same slots, other executors", zh: "slot 不变，executor 换了" };
  if (addedSlots.length === 0) return { en: `without ${from.en}`, zh: `去掉 ${from.zh}` };
  if (removedSlots.length === 0) return { en: `also on ${to.en}`, zh: `增加 ${to.zh}` };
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
