/** Limits how long a new connection may wait for the handshake response. */

const minMs = 50;
/**
 * The maximum handshake timeout. Apache's client has no cap, but an Apache server that is still loading its data can
 * leave a connection open without ever responding, because its close() needs the database.
 */
const maxMs = 10_000;

/** A short timeout for skipping dead hosts. A running server responds much sooner. */
export const shortConnectTimeoutMs = 700;

/** Returns the handshake timeout: a fraction of the session timeout, so that all servers can be tried before expiry. */
export function connectTimeoutFor(sessionTimeoutMs: number, servers: number): number {
  return Math.min(maxMs, Math.max(minMs, sessionTimeoutMs / servers));
}
