/** Measures how slow this machine is at this moment, so that the tests' time limits can grow with it. */

/** Timeouts are not scaled if a round takes at most this long. An idle AMD EPYC core took 36 ms. */
const fastRoundMs = 40;
const rounds = 5;
/** Caps the factor, so that a hanging test still fails reasonably soon. */
const factorMax = 5;

/**
 * Returns the factor for `test/kit/timeouts.ts`: a whole number from 1 to 5.
 * It takes a fifth of a second on a fast machine.
 */
export function measureTimeoutFactor(): number {
  const medianMs = Array.from({ length: rounds }, timeRound).sort((a, b) => a - b)[rounds >> 1] ?? 0;
  return Math.min(Math.max(Math.ceil(medianMs / fastRoundMs), 1), factorMax);
}

/** Uses the wall clock, so that other programs on the same cores count, too. */
function timeRound(): number {
  const startMs = performance.now();
  const counts = new Map<string, number>();
  for (let index = 0; index < 250_000; index++) {
    const key = `word ${index % 5000}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return performance.now() - startMs;
}
