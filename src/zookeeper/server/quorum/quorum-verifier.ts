/** Decides whether a set of servers is a majority of the voters. */

export interface QuorumVerifier {
  /** The ids of the voting servers, in ascending order. */
  readonly voters: readonly number[];
  isVoter(sid: number): boolean;
  containsQuorum(supporters: ReadonlySet<number>): boolean;
}

export function createMajorityVerifier(voters: readonly number[]): QuorumVerifier {
  const members = new Set(voters);
  return {
    voters: [...members].sort((a, b) => a - b),
    isVoter: (sid) => members.has(sid),
    containsQuorum: (supporters) => countSupporters(members, supporters) * 2 > members.size,
  };
}

function countSupporters(members: ReadonlySet<number>, supporters: ReadonlySet<number>): number {
  let count = 0;
  for (const sid of supporters) if (members.has(sid)) count++;
  return count;
}
