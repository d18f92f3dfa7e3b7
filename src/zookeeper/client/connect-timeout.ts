/** Limits how long a new connection may wait for the answer to its handshake. */

const minMs = 50;
/**
 * Apache's client has no such limit. But an Apache ZooKeeper server that is still loading its data may keep a
 * connection open and never answer, since its close() needs the database that is not there yet.
 */
const maxMs = 10_000;

/** A server that is up answers much sooner. One whose host is off never does. */
export const shortConnectTimeoutMs = 700;

/** Returns a part of the session's timeout, so that every server can be tried. */
export function connectTimeoutFor(sessionTimeoutMs: number, servers: number): number {
  return Math.min(maxMs, Math.max(minMs, sessionTimeoutMs / servers));
}
