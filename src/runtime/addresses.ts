/** Parses, formats and classifies network addresses. */
import { type ListenOptions, NetError, type Runtime } from "./runtime.ts";

export const loopbackAddress = "127.0.0.1";

/** Converts an IPv4-mapped IPv6 address, as reported by a dual-stack listener, to plain IPv4. */
export function normalizeAddress(address: string): string {
  return address.replace(/^::ffff:(?=\d+\.)/i, "");
}

export function isLoopback(address: string): boolean {
  return address === "localhost" || address === "::1" || address.startsWith("127.");
}

/** Returns the loopback address to listen on for this name, or null if it is not a loopback name. */
export function listenHost(name: string): string | null {
  if (name === "localhost") return loopbackAddress;
  return /^127\.\d+\.\d+\.\d+$/.test(name) || name === "::1" ? name : null;
}

/** True when the address stands for all addresses of this machine. */
export function isWildcard(address: string | undefined): boolean {
  return address === undefined || address === "" || address === "*" || address === "0.0.0.0" || address === "::";
}

/**
 * Tests a port by binding and releasing it, and returns its number. Port 0 picks a free port, which another program may
 * still take afterwards. Rejects as `Net.listen` does.
 */
export async function tryListen({ net }: Pick<Runtime, "net">, options: ListenOptions): Promise<number> {
  const listener = await net.listen({ ...options, isPublic: true }, (socket) => socket.destroy());
  await listener.close();
  return listener.port;
}

/** A link's address, as ZeroMQ writes it: `tcp://host:port` or `ipc://path`. */
export type LinkAddress =
  | { readonly kind: "tcp"; readonly host: string; readonly port: number }
  | { readonly kind: "ipc"; readonly path: string };

/** Parses a `tcp://` or `ipc://` address, or throws `NetError` (`EINVAL`). Port 0 requests a free port. */
export function parseAddress(address: string): LinkAddress {
  const tcp = /^tcp:\/\/\[?([^\]]*)\]?:(\d+|\*)$/.exec(address);
  if (tcp !== null) return { kind: "tcp", host: tcp[1]!, port: tcp[2] === "*" ? 0 : Number(tcp[2]) };
  const ipc = /^ipc:\/\/(.+)$/.exec(address);
  if (ipc !== null) return { kind: "ipc", path: ipc[1]! };
  throw new NetError("EINVAL", `not a link address: ${address}`);
}

/** Returns `host:port`. An IPv6 address gets brackets. */
export function formatAddress(host: string, port: number): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Encodes like java.net.URLEncoder, with `+` for a space. */
export function urlEncode(text: string): string {
  return encodeURIComponent(text.toWellFormed())
    .replaceAll("%20", "+")
    .replaceAll(/[!'()~]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`);
}
