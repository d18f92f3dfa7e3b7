/** Finds ZooKeeper's leader, and derives the terms of the leader nimbuses from the events. This code is pure. */
import type { UiAddress, UiClusterEvent, UiMember } from "../../storm/client/index.ts";

/** The time of a change. If it wasn't observed, `ms` is the nearest time at which the term is known to have lasted. */
export interface TermBound {
  readonly ms: number;
  readonly isExact: boolean;
}

export interface LeaderTerm extends UiAddress {
  /** Unknown for a term that began before the oldest event. */
  readonly from: TermBound | "unknown";
  /** Null while the term lasts. A term that has ended while the ui daemon was down has no known end. */
  readonly to: TermBound | "unknown" | null;
}

/**
 * Both the events and the terms are newest first. Events up to `gapMs` are left out, because nobody saw whether the
 * leader changed during a gap.
 */
export function listLeaderTerms(events: readonly UiClusterEvent[], gapMs = 0): LeaderTerm[] {
  const terms: LeaderTerm[] = [];
  for (const { event, atMs, sinceMs, host = "", port = 0 } of events.toReversed()) {
    if (atMs <= gapMs || (event !== "leader-elected" && event !== "leader-lost")) continue;
    const isExact = sinceMs === undefined;
    const [last] = terms;
    const isOwnEnd = event === "leader-lost" && last?.to === null && last.host === host && last.port === port;
    // After an outage, a term may have been seen only later than the start of its loss's time span.
    const startMs = isOwnEnd && last.from !== "unknown" ? last.from.ms : 0;
    const end = { ms: Math.max(startMs, sinceMs ?? atMs), isExact };
    if (last?.to === null) terms[0] = { ...last, to: isOwnEnd ? end : "unknown" };
    if (event === "leader-elected") terms.unshift({ host, port, from: { ms: atMs, isExact }, to: null });
    else if (!isOwnEnd) terms.unshift({ host, port, from: "unknown", to: end });
  }
  return terms;
}

/** Returns the leader's index, or -1. A paused leader that resumes briefly claims its role, in an older epoch. */
export function findZooKeeperLeader(members: readonly Pick<UiMember, "mode" | "zxid">[]): number {
  const leaders = members.filter(({ mode }) => mode === "leader");
  const [newest] = leaders.sort((a, b) => Number(BigInt(b.zxid ?? 0) - BigInt(a.zxid ?? 0)));
  return newest === undefined ? -1 : members.indexOf(newest);
}
