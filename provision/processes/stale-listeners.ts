/**
 * Finds daemons that listen at an address which their machine no longer has. Those of storm-lab move to the new address by themselves;
 * Apache ZooKeeper never does. Only Linux can be asked. Source: proc_net_tcp(5).
 */
import { isLoopback, type Runtime, textOf } from "../../src/base/index.ts";
import type { Daemon } from "../cluster/layout.ts";
import { portProblem } from "../machine/launch-daemon.ts";

export interface StaleListener {
  /** The daemon's id, such as `zookeeper1`. */
  readonly id: string;
  readonly address: string;
  readonly port: number;
}

/** A listening socket (state 0A) at an IPv4 address. Java's sockets have it in the IPv6 form. */
const listenerLine = /^\s*\d+: (?:0{16}FFFF0000)?([\dA-F]{8}):([\dA-F]{4}) \S+ 0A /gm;

/** Returns at most one listener for each of these daemons of this machine. */
export async function findStaleListeners(runtime: Runtime, daemons: readonly Daemon[]): Promise<StaleListener[]> {
  const exposed = daemons.filter(({ ports }) => ports.some(({ host }) => !isLoopback(host)));
  if (exposed.length === 0) return [];
  const tables = await Promise.all(["tcp", "tcp6"].map((name) => textOf(runtime.fs, `/proc/net/${name}`)));
  const stale = new Map<string, StaleListener>();
  for (const [, hexAddress = "", hexPort = ""] of tables.join("\n").matchAll(listenerLine)) {
    const [address, port] = [Buffer.from(hexAddress, "hex").reverse().join("."), Number.parseInt(hexPort, 16)];
    const id = exposed.find(({ ports }) => ports.some((planned) => planned.port === port))?.id;
    if (id === undefined || address === "0.0.0.0") continue;
    if ((await portProblem(runtime, address, 0))?.code === "EADDRNOTAVAIL") stale.set(id, { id, address, port });
  }
  return [...stale.values()];
}
