/** Limits what one student can store in a class. As the space runs out, the least important data is refused first. */

const mb = 2 ** 20;

/** The size of a student's record, in bytes, from which each kind of line is refused. A line has about 250 bytes. */
export const recordQuotas = { failedChecks: 4 * mb, events: 6 * mb, joins: 14 * mb } as const;

/** The server cannot have written a larger record, so it counts as damaged and is not read. */
export const recordBytesMax = 32 * mb;

/** The limits for all versions of a student's files. A version of a typical lab has a few kilobytes. */
export const versionQuotas = {
  /**
   * Beyond this, an automatic save in which only data files have changed waits for `dataIntervalMs`. A running program
   * can cause one every few seconds.
   */
  data: { bytes: 32 * mb, count: 5_000 },
  saves: { bytes: 112 * mb, count: 18_000 },
  checkpoints: { bytes: 128 * mb, count: 20_000 },
} as const;

/** The minimum time between automatic saves of data alone, if they bring large files or exceed their quota. */
export const dataIntervalMs = 5 * 60_000;

/** The limit for all of a student's large files, after compression. Their code is still accepted beyond it. */
export const largeFilesQuota = { bytes: 256 * mb, count: 2_000 } as const;

/**
 * This many numbers from one address mean a router, or somebody who claims the numbers of others. The board names such
 * an address. Once the teacher has removed this many, it can claim no more until the server restarts.
 */
export const manyClaims = 10;

/** How often a number's owner may remove their own record. Removed records stay on disk, and a new one starts empty. */
export const ownRemovalsMax = 2;
