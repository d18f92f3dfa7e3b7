/** A vote in an election names the server with the newest history. */

export type ServerState = "LOOKING" | "FOLLOWING" | "LEADING" | "OBSERVING";

export interface Vote {
  /** The id of the proposed server. */
  readonly leader: number;
  /** The last transaction in the proposed server's log. */
  readonly zxid: number;
  /** The round in which the vote was given. */
  readonly electionEpoch: number;
  /** The epoch of the proposed server. */
  readonly peerEpoch: number;
}

export interface VoteWithState extends Vote {
  readonly state: ServerState;
  /** The format version of the notification that contained the vote. */
  readonly version: number;
}

/** A server's state in an election, and its vote. */
export interface ElectionStatus {
  readonly state: ServerState;
  readonly vote: Vote;
  /** True means that a quorum has the same vote. It becomes final unless a better one comes soon. */
  readonly isAboutToDecide: boolean;
}

/** The higher epoch wins, then the longer history, then the higher id. */
export function isBetter(
  challenger: Pick<Vote, "leader" | "zxid" | "peerEpoch">,
  current: Pick<Vote, "leader" | "zxid" | "peerEpoch">,
): boolean {
  if (challenger.peerEpoch !== current.peerEpoch) return challenger.peerEpoch > current.peerEpoch;
  if (challenger.zxid !== current.zxid) return challenger.zxid > current.zxid;
  return challenger.leader > current.leader;
}

/**
 * Returns true if two votes agree. For two servers that have decided, only the leader and the epoch are compared,
 * because servers join at different rounds and zxids. If either server is still looking, all fields must be equal.
 */
export function isSameVote(a: VoteWithState, b: VoteWithState): boolean {
  if (a.state === "LOOKING" || b.state === "LOOKING") {
    return (
      a.leader === b.leader && a.zxid === b.zxid && a.electionEpoch === b.electionEpoch && a.peerEpoch === b.peerEpoch
    );
  }
  if ((a.version === 0) !== (b.version === 0)) return a.leader === b.leader;
  return a.leader === b.leader && a.peerEpoch === b.peerEpoch;
}
