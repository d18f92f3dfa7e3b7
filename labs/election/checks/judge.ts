/** Explains in one sentence why an election failed, based on the votes that the servers received. This code is pure. */

import type { Observation, Violation } from "storm-lab/lab";
import type { Candidate, Server, Vote } from "../solution/election.ts";

export interface Member extends Candidate {
  /** The server state that the student's function reads and updates. */
  readonly me: Server;
  isUp: boolean;
  readonly received: Vote[];
  /** How often the server's vote has changed in this epoch. */
  changes: number;
}

/** A server at the moment when it began to lead. */
export interface Leadership {
  readonly leader: number;
  readonly vote: Vote;
  readonly received: readonly Vote[];
}

export function createViolation(
  invariant: "single" | "newest" | "elected" | "honest",
  at: number,
  sentence: Observation,
): Violation {
  return { promise: invariant, at: `zk${at}`, sentence };
}

export function findBest(members: readonly Member[]): Member {
  return members.reduce((best, each) => (each.zxid >= best.zxid ? each : best));
}

/** Describes a server's switch to a worse candidate within an epoch. Returns null for any other change. */
export function describeWorseChoice(before: Vote, { from, choice, epoch }: Vote): Observation | null {
  const old = before.choice;
  if (epoch !== before.epoch || choice.zxid > old.zxid || (choice.zxid === old.zxid && choice.id >= old.id))
    return null;
  return {
    reason: "worse-choice",
    en: `zk${from} switched from zk${old.id} (zxid ${old.zxid}) to the worse candidate zk${choice.id} (zxid ${choice.zxid})`,
    zh: `zk${from} 放弃了 zk${old.id}（zxid ${old.zxid}），改投更差的 zk${choice.id}（zxid ${choice.zxid}）`,
  };
}

/**
 * Explains why one epoch had two leaders. If a server switched to a worse candidate (`worseChoice`), that is reported
 * instead of any mistake with final votes.
 */
export function explainTwoLeaders(
  first: Leadership,
  second: Leadership,
  servers: number,
  worseChoice: Observation | null,
): Violation {
  const a = `zk${first.leader}`;
  const b = `zk${second.leader}`;
  const { epoch } = first.vote;
  const getVoters = (reign: Leadership, isFinal: boolean) =>
    listVoters(reign, (vote) => vote.epoch === epoch && (vote.isFinal || !isFinal));
  const findSharedVoter = (isFinal: boolean) =>
    getVoters(first, isFinal).find((id) => getVoters(second, isFinal).includes(id));
  const { reason, en, zh }: Observation =
    checkQuorum(second, servers) ??
    checkQuorum(first, servers) ??
    worseChoice ??
    (findSharedVoter(true) === undefined
      ? {
          reason: "non-final-counted",
          en: `zk${findSharedVoter(false)} voted first for one and then for the other, and its non-final vote was counted`,
          zh: `zk${findSharedVoter(false)} 先后投了它们两个，其中一票不是最终票，却也被算上了`,
        }
      : {
          reason: "final-changed",
          en: `zk${findSharedVoter(true)} changed its final vote`,
          zh: `zk${findSharedVoter(true)} 改掉了已经投出的最终票`,
        });
  return createViolation("single", second.leader, {
    reason: reason,
    en: `Both ${a} and ${b} became the leader in epoch ${epoch}: ${en}.`,
    zh: `${a} 和 ${b} 都成了 epoch ${epoch} 的 leader：${zh}。`,
  });
}

/** Reports a leader that lacks a committed write (one stored by a majority). Returns null otherwise. */
export function checkStaleLeader(reign: Leadership, zxids: readonly number[]): Violation | null {
  const { leader } = reign;
  const confirmed = zxids.toSorted((a, b) => a - b)[(zxids.length - 1) / 2] ?? 0;
  if ((zxids[leader - 1] ?? 0) >= confirmed) return null;
  const { reason, en, zh }: Observation = checkQuorum(reign, zxids.length) ?? {
    reason: "newer-voter",
    en: "a server with a higher zxid voted for it",
    zh: "zxid 更大的服务器投了它",
  };
  return createViolation("newest", leader, {
    reason: reason,
    en: `zk${leader} became the leader without write ${confirmed}, which a majority has stored: ${en}.`,
    zh: `zk${leader} 成了 leader，却缺少第 ${confirmed} 次写入（过半数服务器都已有它）：${zh}。`,
  });
}

/** Explains why a connected majority has no leader although all its votes were delivered. */
export function explainNoLeader(members: readonly Member[], servers: number): Violation {
  const best = findBest(members);
  const createNoLeader = ({ id }: Member, { reason, en, zh }: Observation) =>
    createViolation("elected", id, {
      reason: ["no-leader", reason],
      en: `No leader was elected: ${en}.`,
      zh: `没有选出 leader：${zh}。`,
    });
  const { epoch } = best.me;
  for (const member of members.toSorted((a, b) => a.me.choice.zxid - b.me.choice.zxid)) {
    const name = `zk${member.id}`;
    const { choice, isFinal, epoch: own } = member.me;
    if (own < epoch)
      return createNoLeader(member, {
        reason: "stale-epoch",
        en: `${name} stayed in epoch ${own}, although it received a vote from epoch ${epoch}`,
        zh: `${name} 收到了 epoch ${epoch} 的选票，却还停在 epoch ${own}`,
      });
    if (choice.id === best.id) continue;
    if (!members.some(({ id }) => id === choice.id))
      return createNoLeader(member, {
        reason: "stale-choice",
        en: `in epoch ${epoch}, ${name} votes for zk${choice.id}, which is down. A server must have kept me.choice from an earlier epoch`,
        zh: `到了 epoch ${epoch}，${name} 的 me.choice 还是已经不在的 zk${choice.id}：有服务器进入新的 epoch 时没有重置 me.choice`,
      });
    if (
      isFinal &&
      listVoters({ leader: choice.id, received: member.received }, (vote) => vote.epoch === epoch).length <= servers / 2
    )
      return createNoLeader(member, {
        reason: "final-without-majority",
        en: `the vote of ${name} is final, although no majority agrees with it in epoch ${epoch}`,
        zh: `在 epoch ${epoch} 里没有过半数和 ${name} 投得一样，它的票却已经是最终票`,
      });
    if (choice.zxid === best.zxid)
      return createNoLeader(member, {
        reason: "tie-not-broken",
        en: `zk${choice.id} and zk${best.id} have the same zxid, but ${name} did not choose the higher ID`,
        zh: `zk${choice.id} 和 zk${best.id} 的 zxid 相同，${name} 没有改投 id 更大的那个`,
      });
    return createNoLeader(member, {
      reason: "better-ignored",
      en: `${name} votes for zk${choice.id}, although it received a vote for zk${best.id}, which has a higher zxid`,
      zh: `${name} 已经知道 zk${best.id} 的 zxid 更大，却还投 zk${choice.id}`,
    });
  }
  const count = members.length;
  let remark = { en: " (no vote is final)", zh: "（没有一张是最终票）" };
  if (members.every(({ me }) => me.isFinal)) remark = { en: "", zh: "" };
  else if (members.some(({ me }) => me.isFinal)) remark = { en: " (not all votes are final)", zh: "（不全是最终票）" };
  const { en, zh } = remark;
  return createNoLeader(best, {
    reason: "majority-ignored",
    en: `${count} of ${servers} servers vote for zk${best.id}${en}, but onVote does not return true on that server`,
    zh: `${servers} 个服务器中有 ${count} 个投 zk${best.id}${zh}，它却没有返回 true`,
  });
}

/** Reports a leader that a majority did not vote for in its epoch. Returns null otherwise. */
function checkQuorum(reign: Leadership, servers: number): Observation | null {
  const { leader, vote } = reign;
  const name = `zk${leader}`;
  if (vote.choice.id !== leader)
    return {
      reason: "votes-for-other",
      en: `${name} itself votes for zk${vote.choice.id}`,
      zh: `${name} 自己投的是 zk${vote.choice.id}`,
    };
  const count = listVoters(reign, ({ epoch }) => epoch === vote.epoch).length;
  if (count > servers / 2) return null;
  return listVoters(reign, () => true).length > servers / 2
    ? {
        reason: "other-epoch-counted",
        en: `${name} counted a vote from another epoch`,
        zh: `${name} 把别的 epoch 的票也算上了`,
      }
    : {
        reason: "no-majority",
        en: `${name} has only ${count} of ${servers} votes, which is not a majority`,
        zh: `${name} 只有 ${servers} 票中的 ${count} 票，没有过半`,
      };
}

export function listVoters(
  { leader, received }: Pick<Leadership, "leader" | "received">,
  counts: (vote: Vote) => boolean,
): number[] {
  return [...new Set(received.filter((vote) => vote.choice.id === leader && counts(vote)).map(({ from }) => from))];
}
