/** Derives the terms of the leader nimbuses from the cluster's events. This code is pure. */
import type { UiAddress, UiClusterEvent } from "../../storm/client/index.ts";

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

/** Both the events and the terms are newest first. */
export function listLeaderTerms(events: readonly UiClusterEvent[]): LeaderTerm[] {
  const terms: LeaderTerm[] = [];
  for (const { event, atMs, sinceMs, host = "", port = 0 } of events.toReversed()) {
    if (event !== "leader-elected" && event !== "leader-lost") continue;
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
