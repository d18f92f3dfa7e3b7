/**
 * The time limits of all tests, in one table.
 * A test names what it waits for; `test/tidy` refuses a limit of 10 s or more elsewhere.
 */

/**
 * How many times longer than on a fast, idle machine a step may take: STORM_LAB_TIMEOUT_FACTOR, at least 1.
 * `npm test` measures the machine and sets the variable, unless it is set already. Default: 1.
 */
export const timeoutFactor = parseTimeoutFactor(process.env.STORM_LAB_TIMEOUT_FACTOR);

/**
 * The limits in milliseconds, with the factor. They end a test that hangs, and assert no speed.
 * Virtual time needs none of them.
 *
 * @example await child.assertExit(0, timeouts.command);
 */
export const timeouts = {
  /** A command notices that a peer has died, or a process ends once it has nothing left to do. */
  reaction: scaleSeconds(10),
  /** An event in the test's own process, or a response over an open connection. */
  response: scaleSeconds(20),
  /** One process of Node starts and serves, or does a small job and ends. */
  process: scaleSeconds(30),
  /** A command that talks to a cluster, a local run of a topology, or one start of Java. */
  command: scaleSeconds(60),
  /** A cluster starts or recovers, or a topology runs on it to its end. */
  cluster: scaleSeconds(120),
  /** The same with Java's daemons and workers, with SSH hosts or containers, or with hundreds of simulated nodes. */
  largeCluster: scaleSeconds(180),
  /** Work of many steps: an installation, a build, a migration, a whole lab. */
  job: scaleSeconds(300),
  /** One test from its start to its end. The runner gives each test this limit. */
  test: scaleSeconds(600),
} as const;

/** Returns the factor that `text` holds, and 1 for no text. Throws unless it is a number of at least 1. */
export function parseTimeoutFactor(text: string | undefined): number {
  if (text === undefined || text === "") return 1;
  const factor = Number(text);
  if (Number.isFinite(factor) && factor >= 1) return factor;
  throw new Error(`STORM_LAB_TIMEOUT_FACTOR is "${text}", but must be a number of at least 1`);
}

function scaleSeconds(seconds: number): number {
  return Math.round(seconds * 1000 * timeoutFactor);
}
