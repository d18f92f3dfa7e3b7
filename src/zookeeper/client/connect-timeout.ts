/** Limits how long a new connection may wait for the handshake response. */
import type { SessionOptions } from "./session-adapter.ts";

const minMs = 50;
/**
 * The maximum handshake timeout. Apache's client has no cap, but an Apache server that is still loading its data can
 * leave a connection open without ever responding, because its close() needs the database.
 */
const maxMs = 10_000;

/** A short timeout for skipping dead hosts. A running server responds much sooner. */
const shortMs = 700;

/**
 * Returns the function that gives each connection attempt its handshake timeout: a fraction of the session timeout, so
 * that all servers can be tried before expiry. With `skipsSlowServers`, a minority of servers costs little time.
 */
export function createConnectTimeouts({ hosts, skipsSlowServers }: SessionOptions): (sessionMs: number) => number {
  let shortAttempts = skipsSlowServers === true ? Math.floor((hosts.length - 1) / 2) : 0;
  return (sessionMs) => Math.min(shortAttempts-- > 0 ? shortMs : maxMs, Math.max(minMs, sessionMs / hosts.length));
}
