/**
 * Decides how a leader brings a learner to its own state (LearnerHandler.syncFollower): with the missing transactions
 * (DIFF), by truncating uncommitted transactions (TRUNC), or with a full snapshot (SNAP). It only compares zxids. This
 * code is pure.
 */
import type { Proposal, Zxid } from "../../../platform/wire/zookeeper/index.ts";
import type { CommittedWindow } from "../disk/database.ts";
import { getZxidCounter, getZxidEpoch } from "./zxid.ts";

export type SyncChoice =
  | { readonly kind: "diff"; readonly zxid: Zxid; readonly missing: readonly Proposal[] }
  | { readonly kind: "trunc"; readonly zxid: Zxid; readonly missing: readonly Proposal[] }
  /** The learner is older than the transactions in memory, but the log files may reach back far enough. */
  | { readonly kind: "log" }
  | { readonly kind: "snap" };

export interface LeaderHistory {
  readonly lastProcessedZxid: Zxid;
  readonly committed: CommittedWindow;
  readonly historyFromZxid: Zxid;
}

export function chooseSync(learnerZxid: Zxid, leader: LeaderHistory): SyncChoice {
  const { committed, lastProcessedZxid } = leader;
  if (learnerZxid === lastProcessedZxid) return { kind: "diff", zxid: learnerZxid, missing: [] };
  if (learnerZxid > committed.maxZxid) {
    // Counter 0 marks the start of an epoch and is not a transaction, so there is nothing to truncate.
    return getZxidCounter(learnerZxid) === 0
      ? { kind: "snap" }
      : { kind: "trunc", zxid: committed.maxZxid, missing: [] };
  }
  if (learnerZxid < committed.minZxid) return { kind: "log" };
  return walkWindow(learnerZxid, committed);
}

/**
 * Chooses the sync method after `chooseSync` has returned `log`. `fromLog` starts at the last transaction at or before
 * `learnerZxid`, and must reach the transactions in memory. The log before `historyFromZxid` may have gaps.
 */
export function chooseSyncFromLog(learnerZxid: Zxid, fromLog: readonly Proposal[], leader: LeaderHistory): SyncChoice {
  const { committed, historyFromZxid } = leader;
  const last = fromLog.at(-1)?.header.zxid;
  if (learnerZxid < historyFromZxid || last === undefined || last < committed.minZxid) return { kind: "snap" };
  let shared = historyFromZxid;
  const missing: Proposal[] = [];
  for (const proposal of fromLog) {
    const { zxid } = proposal.header;
    if (zxid > learnerZxid) missing.push(proposal);
    else shared = Math.max(shared, zxid);
  }
  for (let index = 0; index < committed.length; index++) {
    const proposal = committed.at(index);
    if (proposal.header.zxid > last) missing.push(proposal);
  }
  if (shared === learnerZxid) return { kind: "diff", zxid: committed.maxZxid, missing };
  const nextZxid = missing[0]?.header.zxid;
  if (nextZxid === undefined || getZxidEpoch(nextZxid) !== getZxidEpoch(learnerZxid)) return { kind: "snap" };
  return { kind: "trunc", zxid: shared, missing };
}

function walkWindow(learnerZxid: Zxid, committed: CommittedWindow): SyncChoice {
  let next = 0;
  while (next < committed.length && committed.at(next).header.zxid < learnerZxid) next++;
  const found = next < committed.length && committed.at(next).header.zxid === learnerZxid;
  const missing: Proposal[] = [];
  for (let index = found ? next + 1 : next; index < committed.length; index++) missing.push(committed.at(index));
  if (found || getZxidCounter(learnerZxid) === 0) return { kind: "diff", zxid: committed.maxZxid, missing };
  const nextZxid = missing[0]?.header.zxid;
  if (next === 0 || nextZxid === undefined || getZxidEpoch(nextZxid) !== getZxidEpoch(learnerZxid))
    return { kind: "snap" };
  return { kind: "trunc", zxid: committed.at(next - 1).header.zxid, missing };
}
