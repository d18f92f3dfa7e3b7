/** Describes what changed in a leader election after each step, and why. */
import type { ElectionStatus, Vote } from "../../../zookeeper/index.ts";
import type { Notification } from "./held-votes.ts";

export interface ServerView {
  readonly name: string;
  /** Null means that the server is down. */
  readonly status: ElectionStatus | null;
  /** True means that the server serves clients, as the leader or as a follower with the same history. */
  readonly isServing: boolean;
}

/**
 * The criterion that decided a comparison of two votes, listed in the order in which ZooKeeper applies them. A vote
 * from an earlier round is ignored. A vote from a later round makes the server join that round.
 */
export type Reason = "earlier-round" | "later-round" | "epoch" | "zxid" | "id" | "same";

export type ElectionEvent =
  | { readonly type: "started" | "ended" | "looking" | "about-to-decide" | "serving"; readonly server: string }
  /** The server received a vote, which is either better than its own or not. */
  | {
      readonly type: "changed-vote" | "kept-vote";
      readonly server: string;
      readonly leader: string;
      readonly by: Reason;
    }
  | { readonly type: "leading" | "following"; readonly server: string; readonly leader: string }
  | { readonly type: "lost" | "cut" | "healed"; readonly from: string; readonly to: string }
  /** The servers resent their votes, because none received a response. */
  | { readonly type: "voted-again" }
  | { readonly type: "nothing"; readonly forMs: number };

/** A vote that arrived in this step. */
export interface ReceivedVote {
  readonly to: string;
  readonly payload: Notification;
}

export function computeElectionEvents(
  before: readonly ServerView[],
  after: readonly ServerView[],
  received: ReceivedVote | null,
): ElectionEvent[] {
  return after.flatMap((server, index) => {
    const was = before[index];
    return was === undefined ? [] : diffServer(was, server, received?.to === server.name ? received.payload : null);
  });
}

function compareVotes(received: Vote, own: Vote): Reason {
  if (received.electionEpoch !== own.electionEpoch)
    return received.electionEpoch < own.electionEpoch ? "earlier-round" : "later-round";
  if (received.peerEpoch !== own.peerEpoch) return "epoch";
  if (received.zxid !== own.zxid) return "zxid";
  return received.leader === own.leader ? "same" : "id";
}

function diffServer(was: ServerView, is: ServerView, received: Notification | null): ElectionEvent[] {
  const { name: server, status } = is;
  if (status === null) return was.status === null ? [] : [{ type: "ended", server }];
  if (was.status === null) return [{ type: "started", server }];
  const leader = `zk${status.vote.leader}`;
  const isLooking = status.state === "LOOKING";
  const events: ElectionEvent[] = [];
  if (isLooking && was.status.state !== "LOOKING") events.push({ type: "looking", server });
  else if (isLooking && received?.state === "LOOKING") {
    const isChanged = was.status.vote.leader !== status.vote.leader;
    const by = compareVotes(received.vote, was.status.vote);
    events.push({ type: isChanged ? "changed-vote" : "kept-vote", server, leader, by });
  }
  if (status.isAboutToDecide && !was.status.isAboutToDecide) events.push({ type: "about-to-decide", server });
  if (!isLooking && status.state !== was.status.state)
    events.push({ type: status.state === "LEADING" ? "leading" : "following", server, leader });
  if (is.isServing && !was.isServing) events.push({ type: "serving", server });
  return events;
}
