/** Judges a lock by what ZooKeeper has recorded. This code is pure. */
import { refuse, type StepVerdict, type Text } from "storm-lab/lab";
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
    en: `${length} of ${contenders} nodes in /lock`,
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
      en: "nobody waits for the lock. Start all three again, and kill the second one",
      zh: "没有程序在等锁。请重新启动三个程序，再杀掉第二个",
    });
  const fault = describeStuck(state.queue) ?? describeWaiting(state);
  if (fault !== null) return refuse(fault);
  const hasGap = getNumber(second.name) - getNumber(first.name) > 1;
  if (hasGap && state.changedZxid > second.createdZxid) return { met: true, seen: describeQueue(state), actual: "2" };
  return refuse({
    en: `no node has left between ${first.name} and ${second.name}`,
    zh: `${first.name} 和 ${second.name} 之间还没有节点离开`,
  });
}

export function judgeTakeover({ queue, turns }: LockState): StepVerdict {
  const last = turns.at(-1);
  const before = turns.at(-2);
  const place = queue.find(({ owner }) => owner === last?.session);
  if (last === undefined || place === undefined) return refuse({ en: "nobody holds the lock", zh: "没有程序持有锁" });
  if (before === undefined || !hasWaited(place, last, before))
    return refuse({
      en: `${last.seller} holds the lock, and has not waited for another holder`,
      zh: `${last.seller} 持有锁，但不是从别的持有者那里接替的`,
    });
  const overlap = describeOverlap([before, last]);
  if (overlap !== null) return refuse(overlap);
  const waitedMs = last.firstMs - before.lastMs;
  const seconds = (waitedMs / 1000).toFixed(1);
  const seen = {
    en: `${last.seller} got the lock ${seconds} seconds after the last sign of life of ${before.seller}`,
    zh: `${before.seller} 最后一次活动之后 ${seconds} 秒，${last.seller} 获得了锁`,
  };
  if (waitedMs >= expiryMinMs) return { met: true, seen, actual: "2" };
  return refuse({ en: `${seen.en}, so no session has expired`, zh: `${seen.zh}，可见不是因为会话过期` });
}

/** Returns true if the owner of `place` joined the queue while the previous holder was alive. */
function hasWaited(place: Place, turn: Turn, previous: Turn): boolean {
  if (place.createdZxid < previous.lastZxid) return true;
  // The holder may have lived until its next heartbeat was due. Only a long wait shows that its node was still there.
  return place.createdMs <= previous.lastMs + signOfLifeMs && turn.firstMs - previous.lastMs >= expiryMinMs;
}

/** Describes why the queue is permanently stuck, or returns null. */
function describeStuck(queue: readonly Place[]): Text | null {
  for (const [index, { name, owner, watches }] of queue.entries()) {
    if (owner === 0n)
      return {
        en: `${name} is persistent, so it would outlive its program. Change the mode, and delete /lock`,
        zh: `${name} 是持久节点，程序结束后它还会留着。请修改节点类型，并删除 /lock`,
      };
    const behind = queue.slice(index + 1);
    if (behind.some((other) => other.owner === owner))
      return {
        en: `${name} is still there, and its seller has joined the queue again: unlock must delete the node`,
        zh: `${name} 还在，它的售票员却又排了一次队：unlock 必须删除节点`,
      };
    const later = behind.find((other) => watches.includes(other.name));
    if (later !== undefined)
      return {
        en: `${name} waits for ${later.name}, which has come after it`,
        zh: `${name} 在等 ${later.name}，而后者排在它的后面`,
      };
  }
  return null;
}

function describeOverlap(turns: readonly Turn[]): Text | null {
  for (const [index, turn] of turns.entries()) {
    const next = turns[index + 1];
    if (next !== undefined && next.firstZxid < turn.lastZxid) return describeTwoHolders(turn, next);
  }
  return null;
}

function describeTwoHolders(one: Turn, other: Turn): Text {
  return {
    en: `${one.seller} and ${other.seller} have held the lock at the same time`,
    zh: `${one.seller} 和 ${other.seller} 同时持有了锁`,
  };
}

function describeUnfinished({ turns }: LockState): Text | null {
  const sold = turns.filter(({ firstZxid, lastZxid }) => lastZxid > firstZxid).length;
  return sold >= tickets
    ? null
    : { en: `${sold} of ${tickets} tickets are sold`, zh: `${tickets} 张票卖出了 ${sold} 张` };
}

function describeStock({ stock }: LockState): Text {
  return {
    en: `${tickets} tickets are sold, and the stock is ${stock}`,
    zh: `卖出了 ${tickets} 张票，库存是 ${stock}`,
  };
}

/** Describes a violation of FIFO order: each turn must begin with a new znode at the head of the queue. */
function describeDisorder(turns: readonly Turn[]): Text | null {
  let previous = -1;
  for (const turn of turns) {
    const head = getHead(turn);
    if (!/lock-\d{10}$/.test(head))
      return {
        en: `${turn.seller} has sold without a sequential node /lock/lock-…`,
        zh: `${turn.seller} 卖票时，/lock 下没有名为 lock-… 的顺序节点`,
      };
    if (getNumber(head) <= previous)
      return {
        en: `${turn.seller} has got the lock out of turn: ${head} was passed over`,
        zh: `${turn.seller} 插了队：${head} 被跳过了`,
      };
    previous = getNumber(head);
  }
  return null;
}

function describeWrongKind(turns: readonly Turn[], kind: LockKind): Text | null {
  const isCurators = (name: string) => name.startsWith("_c_");
  const count = turns.map(getHead).filter(isCurators).length;
  if (count !== { hand: 0, mixed: tickets / 2, curator: tickets }[kind])
    return {
      en: `${count} of ${tickets} tickets were sold under Curator's lock. Run the shop as this step says`,
      zh: `${tickets} 张票里有 ${count} 张是在 Curator 的锁下卖出的。请按这一步的命令运行程序`,
    };
  const haveMet = turns.some(({ queue }) => queue.some(isCurators) && !queue.every(isCurators));
  if (kind !== "mixed" || haveMet) return null;
  return {
    en: "the two locks were never in the queue together. Run the shop again",
    zh: "两种锁没有同时排过队。请再运行一次",
  };
}

/**
 * Describes a violation of the queue's rules, or returns null: only the first client may hold the lock, and each waiter
 * must watch only its predecessor's znode.
 */
function describeWaiting({ queue, turns, childWatches }: LockState): Text | null {
  const [holder, second] = turns.filter(({ session }) => queue.some(({ owner }) => owner === session));
  if (holder !== undefined && second !== undefined) return describeTwoHolders(holder, second);
  if (holder === undefined || holder.session !== queue[0]?.owner)
    return { en: "the first in the queue does not hold the lock", zh: "排在第一的程序没有获得锁" };
  if (childWatches > 0)
    return {
      en: "somebody watches a whole folder, so each change wakes it. If that is your shell, quit it",
      zh: "有客户端在监听整个目录，任何变化都会唤醒它。如果是你的 shell，请退出它",
    };
  for (const [index, { name, watches }] of queue.entries()) {
    const before = queue[index - 1]?.name;
    if (before === undefined || watches.join() === before) continue;
    const watched = watches.join(", ");
    return {
      en: `${name} watches ${watched || "no node"}, but should watch only ${before}`,
      zh: `${name} ${watched === "" ? "没有监听任何节点" : `在监听 ${watched}`}，而它应该只监听 ${before}`,
    };
  }
  return null;
}

function describeQueue({ queue }: LockState): Text {
  const [first, ...waiting] = queue;
  return {
    en: [`${first?.name} holds the lock`, ...waiting.map(({ name, watches }) => `${name} watches ${watches}`)].join(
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
