/**
 * Tells a recreated topic from the earlier one of the same name. Brokers before Kafka 2.8 have no topic ids, so the
 * offset and the timestamp of a partition's first record stand in for one. This code is pure.
 */

const firstRecordId = /^(\d+)@(\d+)$/;

export function formatFirstRecordId(offset: bigint, timestamp: bigint): string {
  return `${offset}@${timestamp}`;
}

/** Such an id also changes when Kafka deletes old records. */
export function isFirstRecordId(id: string | undefined): boolean {
  return firstRecordId.test(id ?? "");
}

/** Returns true if the ids show that the topic was recreated since `storedId` was read. */
export function isOtherTopic(storedId: string | undefined, currentId: string | undefined): boolean {
  if (storedId === undefined || currentId === undefined || storedId === currentId) return false;
  const stored = parseFirstRecord(storedId);
  const current = parseFirstRecord(currentId);
  // Ids of different kinds mean that the broker was upgraded.
  if (stored === null || current === null) return stored === current;
  // A lower offset with an older timestamp is only a response that has arrived late.
  return current.offset === stored.offset || (current.offset < stored.offset && current.timeMs > stored.timeMs);
}

function parseFirstRecord(id: string): { readonly offset: number; readonly timeMs: number } | null {
  const [, offset, timeMs] = firstRecordId.exec(id) ?? [];
  return offset === undefined ? null : { offset: Number(offset), timeMs: Number(timeMs) };
}
