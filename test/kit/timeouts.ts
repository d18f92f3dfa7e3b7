/**
 * The time limits of all tests, in one table. A test picks the entry for the kind of event that it waits for.
 * `test/tidy` rejects a limit of 10 s or more that is defined anywhere else.
 */

/** STORM_LAB_TIMEOUT_FACTOR multiplies all timeouts, for example under a debugger. Default: 1. */
export const timeoutFactor = parseTimeoutFactor(process.env.STORM_LAB_TIMEOUT_FACTOR);

/**
 * The timeouts in milliseconds, multiplied by `timeoutFactor`. They exist to stop hanging tests, not to check speed.
 * Tests on virtual time do not need them.
 *
 * @example await child.assertExit(0, timeouts.command);
 */
export const timeouts = {
  /** A command notices that a peer has died, or a process ends once it has nothing left to do. */
  reaction: scaleSeconds(30),
  /** An event in the test's own process, or a response over an open connection. */
  response: scaleSeconds(60),
  /** A Node process starts up, or does a small job and exits. */
  process: scaleSeconds(90),
  /** A command that talks to a cluster, a local run of a topology, or one start of Java. */
  command: scaleSeconds(180),
  /** A cluster starts or recovers, or a topology runs on it to its end. */
  cluster: scaleSeconds(360),
  /** Like `cluster`, but with Java daemons and workers, SSH hosts, containers, or hundreds of simulated nodes. */
  largeCluster: scaleSeconds(540),
  /** Work of many steps: an installation, a build, a migration, a whole lab. */
  job: scaleSeconds(900),
  /** One test from its start to its end. The runner gives each test this limit. */
  test: scaleSeconds(1800),
} as const;

/** How long a test holds a process up, so that timeouts of the product expire. In milliseconds, and never scaled. */
export const holdTimes = {
  /** Twice the timeouts of `pace: classroom`. */
  short: 10_000,
  /** Twice Storm's message timeout. */
  long: 60_000,
} as const;

/** Parses a timeout factor, which defaults to 1. Throws unless it is a number of at least 1. */
export function parseTimeoutFactor(text: string | undefined): number {
  if (text === undefined || text === "") return 1;
  const factor = Number(text);
  if (Number.isFinite(factor) && factor >= 1) return factor;
  throw new Error(`STORM_LAB_TIMEOUT_FACTOR is "${text}", but must be a number of at least 1`);
}

function scaleSeconds(seconds: number): number {
  return Math.round(seconds * 1000 * timeoutFactor);
}
