/** Decides which addresses may no longer try a student's PIN. This code is pure. */

export interface WrongPin {
  readonly atMs: number;
  /** The sender's address. */
  readonly from: string;
}

const lockMs = 10 * 60_000;
/** Maximum wrong PINs for one number within `lockMs`: from one address, and from all addresses together. */
const perAddressMax = 5;
const totalMax = 20;

/** Returns the attempts that still count. */
export function selectRecent(attempts: readonly WrongPin[], nowMs: number): WrongPin[] {
  return attempts.filter(({ atMs }) => nowMs - atMs < lockMs);
}

/** Returns the addresses whose wrong PINs have caused a lock. */
export function listLockSources(attempts: readonly WrongPin[], nowMs: number): string[] {
  const recent = selectRecent(attempts, nowMs);
  const groups = [...Map.groupBy(recent, ({ from }) => from)];
  return groups.flatMap(([from, { length }]) => (length >= perAddressMax || recent.length >= totalMax ? from : []));
}

/**
 * An address locks only itself. To limit guessing, many addresses together lock all others too, except `ownAddress`,
 * from which the student last joined.
 */
export function isLocked(attempts: readonly WrongPin[], { from, atMs }: WrongPin, ownAddress: string): boolean {
  const recent = selectRecent(attempts, atMs);
  if (recent.length >= totalMax && from !== ownAddress) return true;
  return recent.filter((each) => each.from === from).length >= perAddressMax;
}
