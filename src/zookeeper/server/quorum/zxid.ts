/** A zxid is epoch·2³² + counter, stored in a number. */
import type { Zxid } from "../../../platform/wire/zookeeper/index.ts";

const counters = 0x1_0000_0000;

export function getZxidEpoch(zxid: Zxid): number {
  return Math.floor(zxid / counters);
}

export function getZxidCounter(zxid: Zxid): number {
  return zxid % counters;
}

/** Returns the zxid before the first transaction of an epoch. NEWLEADER and its acknowledgement carry it. */
export function getEpochStartZxid(epoch: number): Zxid {
  return epoch * counters;
}

/** Returns true if the counter is exhausted, so that the next transaction needs a new epoch and a new election. */
export function isLastOfEpoch(zxid: Zxid): boolean {
  return getZxidCounter(zxid) === counters - 1;
}

export function printZxid(zxid: Zxid): string {
  return `0x${zxid.toString(16)}`;
}
