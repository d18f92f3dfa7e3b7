/** Lists the TCP ports on which a host listens, without connecting to them. Source: proc_net_tcp(5). */
import type { Host } from "../site/host.ts";

/** Rejects with the errors of hosts. `isLoopback`: no other machine can connect. */
export async function listListeners(host: Host): Promise<{ readonly port: number; readonly isLoopback: boolean }[]> {
  const { stdout } = await host.run(["cat", "/proc/net/tcp", "/proc/net/tcp6"]);
  return [...stdout.matchAll(/([\dA-F]+):([\dA-F]{4}) \S+ 0A /g)].map(([, address = "", port = ""]) => ({
    port: Number.parseInt(port, 16),
    // Each four bytes of an address are in reverse order.
    isLoopback: /^(0{16}FFFF0000)?.{6}7F$|^0{24}01000000$/.test(address),
  }));
}
