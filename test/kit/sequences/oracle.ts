/**
 * Checks whether a state satisfies its guarantee. The input grows in rounds, from 1, and each round has one line for
 * each key.
 */

/** Enough keys for each of up to three tasks to receive one. */
export const keys = ["a", "b", "c", "d", "e", "f"] as const;

/** The rounds counted for each key. A round appears twice if its line was counted twice. */
export type Counted = Readonly<Record<string, readonly number[]>>;

export interface Expectation {
  /** The state at the last check. Its rounds must never be counted again, because the source has moved past them. */
  readonly checked: Counted;
  readonly checkedRounds: number;
  /** Whether a stateful bolt's worker has exited since the last check, so that later rounds may be counted twice. */
  readonly mayRepeat: boolean;
  /** Why lines may be missing: the user has accepted a loss, or a state in memory has lost its worker by `kill -9`. */
  readonly loss: "accepted loss" | "memory lost by kill -9" | null;
}

export type OracleResult = "exact" | "at least once" | NonNullable<Expectation["loss"]>;

/** Expects that these rounds stay as they are, and that each later line counts once. */
export function expectExact(checked: Counted = {}, checkedRounds = 0): Expectation {
  return { checked, checkedRounds, mayRepeat: false, loss: null };
}

/** Returns the strongest verdict that is true. Throws if the guarantee is broken. */
export function judgeState(expected: Expectation, counted: Counted, rounds: number): OracleResult {
  const missing: string[] = [];
  const replayed: string[] = [];
  const surplus: string[] = [];
  for (const key of keys) {
    for (let round = 1; round <= rounds; round++) {
      const isChecked = round <= expected.checkedRounds;
      const difference = countLines(counted, key, round) - (isChecked ? countLines(expected.checked, key, round) : 1);
      if (difference < 0) missing.push(key + round);
      if (difference > 0) (expected.mayRepeat && !isChecked ? replayed : surplus).push(key + round);
    }
  }
  const total = `the total is ${Object.values(counted).flat().length} of ${rounds * keys.length} lines`;
  if (surplus.length > 0) throw new Error(`${total}; counted too often: ${surplus.join(" ")}`);
  if (missing.length === 0) return replayed.length === 0 ? "exact" : "at least once";
  if (expected.loss === null) throw new Error(`${total}; missing: ${missing.join(" ")}`);
  return expected.loss;
}

function countLines(counted: Counted, key: string, round: number): number {
  return (counted[key] ?? []).filter((each) => each === round).length;
}
