/** Reads Linux's tables of TCP sockets, on a little-endian machine. Source: proc_net(5). This code is pure. */

export const tcpTableFiles = ["/proc/net/tcp", "/proc/net/tcp6"] as const;

export interface TcpTableRow {
  /** An IPv4-mapped address is given as IPv4. */
  readonly localAddress: string;
  readonly localPort: number;
  readonly remoteAddress: string;
  /** `other`: the connection is being opened or closed, or has ended within the last minute. */
  readonly state: "listening" | "established" | "other";
  /** The links in /proc/PID/fd name the socket as `socket:[INODE]`. */
  readonly inode: string;
}

const states: Readonly<Record<string, TcpTableRow["state"]>> = { "01": "established", "0A": "listening" };

export function parseTcpTable(text: string): TcpTableRow[] {
  const rows = text.matchAll(/^ *\d+: ([\dA-F]+):([\dA-F]{4}) ([\dA-F]+):[\dA-F]{4} (\w\w) (?:\S+ +){5}(\d+)/gm);
  return [...rows].map(([, local = "", port = "", remote = "", state = "", inode = ""]) => ({
    localAddress: decodeAddress(local),
    localPort: Number.parseInt(port, 16),
    remoteAddress: decodeAddress(remote),
    state: states[state] ?? "other",
    inode,
  }));
}

/** Decodes an address, which the kernel prints as 32-bit words in host byte order. */
function decodeAddress(hex: string): string {
  const bytes = Buffer.from(hex, "hex").swap32();
  if (bytes.length === 4) return bytes.join(".");
  if (bytes.toString("hex").startsWith(`${"0".repeat(20)}ffff`)) return bytes.subarray(12).join(".");
  return new URL(`http://[${bytes.toString("hex").match(/.{4}/g)?.join(":")}]`).hostname.slice(1, -1);
}
