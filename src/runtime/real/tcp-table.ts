/** Reads Linux's tables of TCP sockets, on a little-endian machine. Source: proc_net(5). This code is pure. */
import { isOwnerOrRoot } from "../access/accounts.ts";

export const tcpTableFiles = ["/proc/net/tcp", "/proc/net/tcp6"] as const;

export interface TcpTableRow {
  /** An IPv4-mapped address is given as IPv4. */
  readonly localAddress: string;
  readonly localPort: number;
  readonly remoteAddress: string;
  readonly remotePort: number;
  /** `other`: the connection is being opened or closed, or has ended within the last minute. */
  readonly state: "listening" | "established" | "other";
  /** For a listener, the number of connections that wait to be accepted. */
  readonly queued?: number;
  /** The socket's owner. It is meaningless if the inode is 0. */
  readonly uid: number;
  /** The links in /proc/PID/fd name the socket as `socket:[INODE]`. */
  readonly inode: string;
}

const states: Readonly<Record<string, TcpTableRow["state"]>> = { "01": "established", "0A": "listening" };
const row = /^ *\d+: (\w+):(\w{4}) (\w+):(\w{4}) (\w\w) \w+:(\w+) (?:\S+ +){2}(\d+) +\S+ +(\d+)/gm;

export function parseTcpTable(text: string): TcpTableRow[] {
  return [...text.matchAll(row)].map(
    ([, local = "", port = "", remote = "", peerPort = "", state = "", queued = "", uid, inode = ""]) => ({
      localAddress: decodeAddress(local),
      localPort: Number.parseInt(port, 16),
      remoteAddress: decodeAddress(remote),
      remotePort: Number.parseInt(peerPort, 16),
      state: states[state] ?? "other",
      queued: Number.parseInt(queued, 16),
      uid: Number(uid),
      inode,
    }),
  );
}

/**
 * Returns whether the sockets at a server's port belong to `ownUid` or root, or null if none has an owner. Accepted
 * connections decide if their listener has been closed.
 */
export function isOwnServerIn(rows: readonly TcpTableRow[], ownUid: number): boolean | null {
  const listeners = rows.filter(({ state }) => state === "listening");
  const held = listeners.length > 0 ? listeners : rows.filter(({ inode }) => inode !== "0");
  return held.length === 0 ? null : held.every(({ uid }) => isOwnerOrRoot({ ownUid }, uid));
}

/** Decodes an address, which the kernel prints as 32-bit words in host byte order. */
function decodeAddress(hex: string): string {
  return formatAddressBytes(Buffer.from(hex, "hex").swap32());
}

/** Formats an IPv4 or IPv6 address that is in network byte order. */
export function formatAddressBytes(bytes: Buffer): string {
  if (bytes.length === 4) return bytes.join(".");
  if (bytes.toString("hex").startsWith(`${"0".repeat(20)}ffff`)) return bytes.subarray(12).join(".");
  return new URL(`http://[${bytes.toString("hex").match(/.{4}/g)?.join(":")}]`).hostname.slice(1, -1);
}
