/**
 * Chooses the seeds that a simulation tries. `npm test` uses the first few. `npm run sim -- --seed N` repeats one,
 * `npm run sim -- --minutes M` tries new ones for this time, and `npm run soak -- NAME` uses a fixed, large number.
 */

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
