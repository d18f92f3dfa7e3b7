/** Reads the connections in /proc/net/tcp and /proc/net/tcp6 of a little-endian machine. Source: proc_net(5). This code is pure. */

export interface TcpConnection {
  readonly localAddress: string;
  readonly localPort: number;
  readonly remoteAddress: string;
}

/** Leaves out listening sockets, whose state is 0A. Connections that have ended within the last minute are included. */
export function parseTcpTable(text: string): TcpConnection[] {
  const rows = text.matchAll(/^ *\d+: ([\dA-F]+):([\dA-F]{4}) ([\dA-F]+):[\dA-F]{4} (?!0A)/gm);
  return [...rows].map(([, local = "", port = "", remote = ""]) => ({
    localAddress: decodeAddress(local),
    localPort: Number.parseInt(port, 16),
    remoteAddress: decodeAddress(remote),
  }));
}

/** The kernel prints each four bytes of an address as one number. */
function decodeAddress(hex: string): string {
  const bytes = Buffer.from(hex, "hex").swap32();
  if (bytes.length === 4) return bytes.join(".");
  if (bytes.toString("hex").startsWith(`${"0".repeat(20)}ffff`)) return bytes.subarray(12).join(".");
  return new URL(`http://[${bytes.toString("hex").match(/.{4}/g)?.join(":")}]`).hostname.slice(1, -1);
}
