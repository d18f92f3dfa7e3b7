/** Connects to a port, and tells a stopped daemon from a firewall and from a machine that is not there. */

import type { Runtime } from "../../../src/runtime/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { findConnectError } from "../connect-error.ts";
import { error, warning } from "../finding.ts";
import { isOwnAddress, type Machine } from "../machine.ts";

export interface PortProbe {
  readonly host: string;
  readonly port: number;
  /** Null if the name does not resolve. */
  readonly address: string | null;
  /** True if the address is one of this machine's. */
  readonly isLocal: boolean;
  /**
   * `closed`: the machine refuses the connection. `blocked`: the port does not respond, although another port of the
   * machine does. `silent`: no port of the machine responds.
   */
  readonly state: "open" | "closed" | "blocked" | "silent" | "unresolved";
}

/** SSH, ZooKeeper and nimbus. If one of these accepts or refuses a connection, the machine is running. */
const witnessPorts = [22, 2181, 6627];

const thisMachine = { en: "this machine", zh: "本机" };
const reason = { en: "no port responds, not even SSH", zh: "所有端口都没有响应，包括 SSH" };
const checkAddress = {
  en: "run `ip address` on that machine and compare the result with /etc/hosts and the configuration on this machine",
  zh: "请在该机器上运行 `ip address`，并与本机 /etc/hosts 及配置文件中的地址核对",
};
const openPorts = {
  en: "open each port on that machine; with firewalld, run: firewall-cmd --permanent --add-port=PORT/tcp; firewall-cmd --reload",
  zh: "请在该机器上逐个开放这些端口；使用 firewalld 时运行：firewall-cmd --permanent --add-port=PORT/tcp; firewall-cmd --reload",
};

export async function probePort(runtime: Runtime, machine: Machine, host: string, port: number): Promise<PortProbe> {
  const address = await machine.resolveAddress(host);
  if (address === null) return { host, port, address, isLocal: false, state: "unresolved" };
  const target = { host, port, address, isLocal: isOwnAddress(machine, address) };
  const problem = await findConnectError(runtime, address, port);
  if (problem === null) return { ...target, state: "open" };
  if (problem === "ECONNREFUSED") return { ...target, state: "closed" };
  const witnesses = witnessPorts
    .filter((other) => other !== port)
    .map(async (other) => {
      const result = await findConnectError(runtime, address, other);
      if (result !== null && result !== "ECONNREFUSED") throw new Error(result);
    });
  const state = await Promise.any(witnesses).then(
    () => "blocked" as const,
    () => "silent" as const,
  );
  return { ...target, state };
}

/** Returns true if the probe says nothing about the daemon, because the connection did not get there. */
export function isCutOff({ state }: PortProbe): boolean {
  return state !== "open" && state !== "closed";
}

/** Reports each machine with blocked ports, or without any response, once. This function is pure. */
export function checkProbes(probes: readonly PortProbe[]): Problem[] {
  const failed = probes.filter(({ state }) => state === "blocked" || state === "silent");
  return [...Map.groupBy(failed, ({ address }) => address ?? "")].map(([address, own]) => {
    const host = own[0]?.host ?? address;
    const ports = [...new Set(own.map(({ port }) => port))].sort((a, b) => a - b).join(", ");
    const isRunning = probes.some((probe) => probe.address === address && probe.state !== "silent");
    return isRunning
      ? {
          ...error("SL-DOCTOR-HOST-FIREWALL", { sources: thisMachine, ports, isProbed: 1 }, address, openPorts),
          on: host,
        }
      : error(
          "SL-DOCTOR-HOST-DOWN",
          { hosts: host === address ? host : `${host} (${address})`, reason },
          address,
          checkAddress,
        );
  });
}

/**
 * Says that connections into this machine were not checked, if it is one of a cluster's several machines. `commands`
 * are the command lines of its processes. This function is pure.
 */
export function checkInbound(probes: readonly PortProbe[], commands: readonly string[]): Problem[] {
  const other = probes.find(({ isLocal, address }) => !isLocal && address !== null);
  const ports = [...new Set(probes.filter(({ isLocal }) => isLocal).map(({ port }) => port))].sort((a, b) => a - b);
  if (other === undefined || ports.length === 0) return [];
  const finding = commands.some((command) => /(^|\/)firewalld( |$)/.test(command))
    ? warning("SL-DOCTOR-FIREWALLD", { ports: ports.join(", ") }, "firewalld")
    : { ...warning("SL-DOCTOR-INBOUND", { host: other.host }, "localhost"), severity: "info" as const };
  return [finding];
}
