/** Lists the TCP ports on which a host listens, without connecting to them. */
import { isLoopback, parseTcpTable, tcpTableFiles } from "../../src/runtime/index.ts";
import { allServices, type Service } from "../../src/services/index.ts";
import type { Host } from "../site/host.ts";

/** Lists the listening ports. `isLoopback` means that no other machine can connect. Rejects with host errors. */
export async function listListeners(host: Host): Promise<{ readonly port: number; readonly isLoopback: boolean }[]> {
  const { stdout } = await host.run(["cat", ...tcpTableFiles]);
  return parseTcpTable(stdout)
    .filter(({ state }) => state === "listening")
    .map(({ localAddress, localPort }) => ({ port: localPort, isLoopback: isLoopback(localAddress) }));
}

const printProxyConfigs = String.raw`cat /proc/[0-9]*/cmdline | tr '\0' '\n' | grep -a '^/.*/conf/proxy\.json$' |
while read -r file; do cat "$file"; done`;

/** Returns the services that any cluster's proxy forwards on the host. Proxies hidden from this user are missed. */
export async function listProxiedServices(host: Host): Promise<Service[]> {
  const { stdout } = await host.run(["sh", "-c", printProxyConfigs]);
  return allServices.filter((service) => stdout.includes(`"${service}"`));
}
