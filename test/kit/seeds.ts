/**
 * Chooses the seeds of a simulation. `npm test` uses the first few; its option `--seed N` repeats one, and
 * `--minutes M` tries new ones for that long. `npm run soak -- NAME` uses a fixed, large number.
 */

/** True in `npm run soak -- combinations`, which repeats the journeys on the other targets and in other languages. */
export const isSoak = process.env.STORM_LAB_SOAK === "1";

export interface SeedChoice {
  /** The number of seeds, from 1, that `npm test` runs. */
  readonly smoke: number;
}

/** Returns the seeds one by one. The caller stops at the first one that fails, and prints it. */
export function* generateSeeds(choice: SeedChoice): Generator<number> {
  const only = process.env.STORM_LAB_SEED;
  if (only !== undefined) {
    yield Number(only);
    return;
  }
  const minutes = process.env.STORM_LAB_MINUTES;
  const endMs = minutes === undefined ? undefined : performance.now() + Number(minutes) * 60_000;
  const count = Number(process.env.STORM_LAB_SEEDS ?? choice.smoke);
  for (let seed = 1; endMs === undefined ? seed <= count : performance.now() < endMs; seed++) yield seed;
}
