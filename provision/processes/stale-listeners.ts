/**
 * Finds daemons that listen on an outdated address: either the machine no longer has it, or it is a loopback address
 * that the host name resolved to before /etc/hosts was fixed. Linux only.
 */
import {
  isLoopback,
  loopbackAddress,
  parseTcpTable,
  type Runtime,
  readTextIfExists,
  tcpTableFiles,
} from "../../src/runtime/index.ts";
import type { Daemon } from "../cluster/layout.ts";
import { findListenError } from "../machine/launch-daemon.ts";

export interface StaleListener {
  /** The daemon's id, such as `zookeeper1`. */
  readonly id: string;
  readonly address: string;
  readonly port: number;
}

/** Returns at most one listener for each of these daemons of this machine. */
export async function findStaleListeners(runtime: Runtime, daemons: readonly Daemon[]): Promise<StaleListener[]> {
  const exposed = daemons.filter(({ ports }) => ports.some(({ host }) => !isLoopback(host)));
  if (exposed.length === 0) return [];
  const tables = await Promise.all(tcpTableFiles.map((file) => readTextIfExists(runtime.fs, file)));
  const stale = new Map<string, StaleListener>();
  for (const { localAddress: address, localPort: port, state } of parseTcpTable(tables.join("\n"))) {
    if (state !== "listening" || address.includes(":")) continue;
    const daemon = exposed.find(({ ports }) => ports.some((planned) => planned.port === port));
    if (daemon !== undefined && (await isStale(runtime, daemon, address)))
      stale.set(daemon.id, { id: daemon.id, address, port });
  }
  return [...stale.values()];
}

async function isStale(runtime: Runtime, { role, ports: [first] }: Daemon, address: string): Promise<boolean> {
  if (!isLoopback(address)) return (await findListenError(runtime, address, 0))?.code === "EADDRNOTAVAIL";
  // 127.0.0.1 is not stale for a Storm daemon, because the user may have chosen it with a key such as `ui.host`.
  if (first === undefined || (address === loopbackAddress && role !== "zookeeper")) return false;
  const listener = await runtime.net
    .listen({ host: first.host, port: 0 }, (socket) => socket.destroy())
    .catch(() => null);
  await listener?.close();
  return listener !== null && !isLoopback(listener.host);
}
