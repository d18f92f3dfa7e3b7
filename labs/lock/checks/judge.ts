/** Judges a lock by what ZooKeeper has recorded. This code is pure. */
import { type Observation, refuse, type StepVerdict } from "storm-lab/lab";
import type { LockState, Place, Turn } from "./lock-state.ts";

/** The lock implementation that the sellers use, passed as the shop's argument. */
export type LockKind = "hand" | "curator" | "mixed";

/** The number of tickets that the shop sells. */
const tickets = 20;
/** Half the session timeout. A faster handover of the lock cannot be due to session expiry. */
const expiryMinMs = 5000;
/** The maximum interval between a lock holder's heartbeats, which it writes to a znode. */
const signOfLifeMs = 1000;
const contenders = 3;

export function judgeRace(state: LockState): StepVerdict {
  const unfinished = describeUnfinished(state);
  if (unfinished !== null) return refuse(unfinished);
  const seen = describeStock(state);
  return Number(state.stock) > 0 ? { met: true, seen, actual: "2" } : refuse(seen);
}

export function judgeSales(state: LockState, kind: LockKind): StepVerdict {
  const { queue, turns } = state;
  const fault =
    describeStuck(queue) ??
    describeOverlap(turns) ??
    describeUnfinished(state) ??
    describeDisorder(turns) ??
    describeWrongKind(turns, kind);
  return fault === null ? { met: state.stock === "0", seen: describeStock(state) } : refuse(fault);
}

export function judgeQueue(state: LockState): StepVerdict {
  const { length } = state.queue;
  const tooShort = {
    reason: "queue-too-short",
    en: `/lock has ${length} of the ${contenders} expected znodes`,
    zh: `/lock 下有 ${length} 个节点，需要 ${contenders} 个`,
  };
  const fault = describeStuck(state.queue) ?? (length < contenders ? tooShort : describeWaiting(state));
  return fault === null ? { met: true, seen: describeQueue(state) } : refuse(fault);
}

/** Detects that a waiter left: the first two znodes have a sequence gap, and the queue changed after both joined. */
export function judgeWaiterGone(state: LockState): StepVerdict {
  const [first, second] = state.queue;
  if (first === undefined || second === undefined)
    return refuse({
      reason: "no-waiter",
      en: "no program is waiting for the lock. Restart all three programs and kill the second one",
      zh: "没有程序在等锁。请重新启动三个程序，再杀掉第二个",
    });
  const fault = describeStuck(state.queue) ?? describeWaiting(state);
  if (fault !== null) return refuse(fault);
  const hasGap = getNumber(second.name) - getNumber(first.name) > 1;
  if (hasGap && state.changedZxid > second.createdZxid) return { met: true, seen: describeQueue(state), actual: "2" };
  return refuse({
    reason: "no-waiter-left",
    en: `no znode was deleted between ${first.name} and ${second.name}`,
    zh: `${first.name} 和 ${second.name} 之间还没有节点离开`,
  });
}

export function judgeTakeover({ queue, turns }: LockState): StepVerdict {
  const last = turns.at(-1);
  const before = turns.at(-2);
  const place = queue.find(({ owner }) => owner === last?.session);
  if (last === undefined || place === undefined)
    return refuse({ reason: "no-holder", en: "no program holds the lock", zh: "没有程序持有锁" });
  if (before === undefined || !hasWaited(place, last, before))
    return refuse({
      reason: "no-takeover",
      en: `${last.seller} holds the lock but did not have to wait for a previous holder`,
      zh: `${last.seller} 持有锁，但不是从别的持有者那里接替的`,
    });
  const overlap = describeOverlap([before, last]);
  if (overlap !== null) return refuse(overlap);
  const waitedMs = last.firstMs - before.lastMs;
  const seconds = (waitedMs / 1000).toFixed(1);
  const seen = {
    en: `${last.seller} acquired the lock ${seconds} seconds after ${before.seller} was last active`,
    zh: `${before.seller} 最后一次活动之后 ${seconds} 秒，${last.seller} 获得了锁`,
  };
  if (waitedMs >= expiryMinMs) return { met: true, seen, actual: "2" };
  return refuse({
    reason: "no-expiry",
    en: `${seen.en}, so no session expired`,
    zh: `${seen.zh}，可见不是因为会话过期`,
  });
}

/** Returns true if the owner of `place` joined the queue while the previous holder was alive. */
function hasWaited(place: Place, turn: Turn, previous: Turn): boolean {
  if (place.createdZxid < previous.lastZxid) return true;
  // The holder may have lived until its next heartbeat was due. Only a long wait shows that its node was still there.
  return place.createdMs <= previous.lastMs + signOfLifeMs && turn.firstMs - previous.lastMs >= expiryMinMs;
}

/** Describes why the queue is permanently stuck, or returns null. */
function describeStuck(queue: readonly Place[]): Observation | null {
  for (const [index, { name, owner, watches }] of queue.entries()) {
    if (owner === 0n)
      return {
        reason: "persistent-node",
        en: `znode ${name} is persistent, so it would outlive its program. Change the create mode and delete /lock`,
        zh: `${name} 是持久节点，程序结束后它还会留着。请修改节点类型，并删除 /lock`,
      };
    const behind = queue.slice(index + 1);
    if (behind.some((other) => other.owner === owner))
      return {
        reason: "node-not-deleted",
        en: `znode ${name} still exists, although its seller has rejoined the queue. unlock() must delete the znode`,
        zh: `${name} 还在，它的售票员却又排了一次队：unlock 必须删除节点`,
      };
    const later = behind.find((other) => watches.includes(other.name));
    if (later !== undefined)
      return {
        reason: "waits-for-later",
        en: `znode ${name} is waiting for ${later.name}, which was created after it`,
        zh: `${name} 在等 ${later.name}，而后者排在它的后面`,
      };
  }
  return null;
}

function describeOverlap(turns: readonly Turn[]): Observation | null {
  for (const [index, turn] of turns.entries()) {
    const next = turns[index + 1];
    if (next !== undefined && next.firstZxid < turn.lastZxid) return describeTwoHolders(turn, next);
  }
  return null;
}

function describeTwoHolders(one: Turn, other: Turn): Observation {
  return {
    reason: "two-holders",
    en: `${one.seller} and ${other.seller} held the lock at the same time`,
    zh: `${one.seller} 和 ${other.seller} 同时持有了锁`,
  };
}

function describeUnfinished({ turns }: LockState): Observation | null {
  const sold = turns.filter(({ firstZxid, lastZxid }) => lastZxid > firstZxid).length;
  return sold >= tickets
    ? null
    : {
        reason: "still-selling",
        en: `${sold} of ${tickets} tickets have been sold`,
        zh: `${tickets} 张票卖出了 ${sold} 张`,
      };
}

function describeStock({ stock }: LockState): Observation {
  return {
    reason: "wrong-stock",
    en: `${tickets} tickets were sold, and the remaining stock is ${stock}`,
    zh: `卖出了 ${tickets} 张票，库存是 ${stock}`,
  };
}

/** Describes a violation of FIFO order: each turn must begin with a new znode at the head of the queue. */
function describeDisorder(turns: readonly Turn[]): Observation | null {
  let previous = -1;
  for (const turn of turns) {
    const head = getHead(turn);
    if (!/lock-\d{10}$/.test(head))
      return {
        reason: "no-sequential-node",
        en: `${turn.seller} sold a ticket without holding a sequential znode /lock/lock-…`,
        zh: `${turn.seller} 卖票时，/lock 下没有名为 lock-… 的顺序节点`,
      };
    if (getNumber(head) <= previous)
      return {
        reason: "out-of-turn",
        en: `${turn.seller} acquired the lock out of turn, ahead of ${head}`,
        zh: `${turn.seller} 插了队：${head} 被跳过了`,
      };
    previous = getNumber(head);
  }
  return null;
}

function describeWrongKind(turns: readonly Turn[], kind: LockKind): Observation | null {
  const isCurators = (name: string) => name.startsWith("_c_");
  const count = turns.map(getHead).filter(isCurators).length;
  if (count !== { hand: 0, mixed: tickets / 2, curator: tickets }[kind])
    return {
      reason: "wrong-lock-kind",
      en: `${count} of ${tickets} tickets were sold under Curator's lock. Run the shop as described in this step`,
      zh: `${tickets} 张票里有 ${count} 张是在 Curator 的锁下卖出的。请按这一步的命令运行程序`,
    };
  const haveMet = turns.some(({ queue }) => queue.some(isCurators) && !queue.every(isCurators));
  if (kind !== "mixed" || haveMet) return null;
  return {
    reason: "locks-never-met",
    en: "the two kinds of lock were never in the queue at the same time. Run the shop again",
    zh: "两种锁没有同时排过队。请再运行一次",
  };
}

/**
 * Describes a violation of the queue's rules, or returns null: only the first client may hold the lock, and each waiter
 * must watch only its predecessor's znode.
 */
function describeWaiting({ queue, turns, childWatches }: LockState): Observation | null {
  const [holder, second] = turns.filter(({ session }) => queue.some(({ owner }) => owner === session));
  if (holder !== undefined && second !== undefined) return describeTwoHolders(holder, second);
  if (holder === undefined || holder.session !== queue[0]?.owner)
    return {
      reason: "first-not-holder",
      en: "the first program in the queue does not hold the lock",
      zh: "排在第一的程序没有获得锁",
    };
  if (childWatches > 0)
    return {
      reason: "children-watch",
      en: "a client is watching all children of a znode, so every change wakes it. If that client is your shell, quit it",
      zh: "有客户端在监听整个目录，任何变化都会唤醒它。如果是你的 shell，请退出它",
    };
  for (const [index, { name, watches }] of queue.entries()) {
    const before = queue[index - 1]?.name;
    if (before === undefined || watches.join() === before) continue;
    const watched = watches.join(", ");
    return {
      reason: watched === "" ? "missing-watch" : "wrong-watch",
      en: `${name} is watching ${watched || "no znode"}, but should watch only ${before}`,
      zh: `${name} ${watched === "" ? "没有监听任何节点" : `在监听 ${watched}`}，而它应该只监听 ${before}`,
    };
  }
  return null;
}

function describeQueue({ queue }: LockState): Observation {
  const [first, ...waiting] = queue;
  return {
    en: [`${first?.name} holds the lock`, ...waiting.map(({ name, watches }) => `${name} is watching ${watches}`)].join(
      "; ",
    ),
    zh: [`${first?.name} 持有锁`, ...waiting.map(({ name, watches }) => `${name} 监听 ${watches}`)].join("；"),
  };
}

function getHead({ queue }: Turn): string {
  return queue.toSorted((a, b) => getNumber(a) - getNumber(b))[0] ?? "";
}

/** ZooKeeper appends ten digits to the name of a sequential node. */
function getNumber(name: string): number {
  return Number(name.slice(-10));
}
