/** Describes what changed in a leader election after each step, and why. */
import type { ElectionStatus, Vote } from "../../../zookeeper/index.ts";
import type { Notification } from "./held-votes.ts";

export interface ServerView {
  readonly name: string;
  /** Null means that the server is down. */
  readonly standing: ElectionStatus | null;
  /** True means that the server serves clients, as the leader or as a follower with the same history. */
  readonly serves: boolean;
}

/**
 * The criterion that decided a comparison of two votes, listed in the order in which ZooKeeper applies them. A vote
 * from an earlier round is ignored. A vote from a later round makes the server join that round.
 */
export type Reason = "earlier-round" | "later-round" | "epoch" | "zxid" | "id" | "same";

export type ElectionEvent =
  | { readonly news: "started" | "ended" | "looking" | "decides-soon" | "serves"; readonly server: string }
  /** The server received a vote, which is either better than its own or not. */
  | {
      readonly news: "changed-vote" | "kept-vote";
      readonly server: string;
      readonly leader: string;
      readonly by: Reason;
    }
  | { readonly news: "leading" | "following"; readonly server: string; readonly leader: string }
  | { readonly news: "lost" | "cut" | "healed"; readonly from: string; readonly to: string }
  /** The servers resent their votes, because none received a response. */
  | { readonly news: "voted-again" }
  | { readonly news: "nothing"; readonly forMs: number };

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
  const { name: server, standing } = is;
  if (standing === null) return was.standing === null ? [] : [{ news: "ended", server }];
  if (was.standing === null) return [{ news: "started", server }];
  const leader = `zk${standing.vote.leader}`;
  const isLooking = standing.state === "LOOKING";
  const events: ElectionEvent[] = [];
  if (isLooking && was.standing.state !== "LOOKING") events.push({ news: "looking", server });
  else if (isLooking && received?.state === "LOOKING") {
    const isChanged = was.standing.vote.leader !== standing.vote.leader;
    const by = compareVotes(received.vote, was.standing.vote);
    events.push({ news: isChanged ? "changed-vote" : "kept-vote", server, leader, by });
  }
  if (standing.isAboutToDecide && !was.standing.isAboutToDecide) events.push({ news: "decides-soon", server });
  if (!isLooking && standing.state !== was.standing.state)
    events.push({ news: standing.state === "LEADING" ? "leading" : "following", server, leader });
  if (is.serves && !was.serves) events.push({ news: "serves", server });
  return events;
}
