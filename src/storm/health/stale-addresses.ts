/** Compares the address that each machine uses for a host with the host's real addresses. This code is pure. */
import { isLoopback } from "../../runtime/index.ts";
import type { HostSurvey, MachineReport, SurveyedHost } from "./host-survey.ts";

/** A machine has a wrong address for a host, or none. */
export interface StaleAddress {
  /** The machine with the mistake. Null means the observer, if it is not one of the hosts. */
  readonly machine: SurveyedHost | null;
  /** The file to correct on that machine. */
  readonly file: string;
  readonly host: SurveyedHost;
  /** The name that the machine resolves, or null if `file` contains the address itself. */
  readonly name: string | null;
  /** Null if the name does not resolve. */
  readonly stale: string | null;
  /** Null if the host was not found. */
  readonly real: string | null;
  /** The other host that now has the stale address. */
  readonly owner: SurveyedHost | null;
}

const ipv4 = /^\d+(?:\.\d+){3}$/;

export function findStaleAddresses({ hosts, ownNode }: HostSurvey): StaleAddress[] {
  const reports = new Map(hosts.map((host) => [host, findOwnReport(host, hosts)]));
  const listAddresses = (host: SurveyedHost) => reports.get(host)?.addresses ?? [];
  /** `use` is the address that a machine uses for `host`. Returns nothing if it is right, or cannot be judged. */
  const judge = (use: Pick<StaleAddress, "machine" | "file" | "host" | "name" | "stale">): StaleAddress[] => {
    const { host, stale } = use;
    const own = listAddresses(host);
    if (stale !== null && (own.includes(stale) || !ipv4.test(stale))) return [];
    const owner = hosts.find((other) => stale !== null && listAddresses(other).includes(stale)) ?? null;
    if (!isLoopback(stale ?? "") && own.length === 0 && owner === null) return [];
    const others = hosts.filter((other) => other !== host).flatMap(listAddresses);
    return [{ ...use, owner, real: chooseAddress(own, others, host.route.address) }];
  };
  const isReached = (host: SurveyedHost) => host.report !== null && host.report === reports.get(host);
  const observer = hosts.find(({ node }) => node === ownNode) ?? null;
  const ofObserver = hosts
    .filter((host) => !isReached(host) && host.route.isDirect && !isLoopback(host.route.address ?? ""))
    .flatMap((host) => judge({ ...host.route, machine: observer, host, stale: host.route.address }));
  const ofHosts = hosts.flatMap((machine) => {
    const names = reports.get(machine)?.names;
    if (names === undefined) return [];
    return hosts.filter(hasHostName).flatMap((host) => {
      const stale = names[host.name] ?? null;
      // Behind NAT, a host can be reached at an address that is not its own. It cannot listen there, though.
      const isForwarded = machine !== host && isReached(host) && stale === host.route.address;
      if (isForwarded && !isLoopback(stale ?? "")) return [];
      return judge({ machine, file: "/etc/hosts", host, name: host.name, stale });
    });
  });
  return [...ofObserver, ...ofHosts];
}

/** Returns true if cluster.yaml gives the host by a name that each machine has to resolve. */
export function hasHostName({ name }: Pick<SurveyedHost, "name">): boolean {
  return !ipv4.test(name) && !name.includes(":") && name !== "localhost";
}

/**
 * Returns the report of the machine that is `host`, wherever it responded. Cloned virtual machines share their host
 * keys, so a machine is recognized by the node that it holds. A clone is not that node: it has been renamed, or its
 * original is still there.
 */
export function findOwnReport(host: SurveyedHost, hosts: readonly SurveyedHost[]): MachineReport | null {
  const identify = (at: SurveyedHost) =>
    hosts.find((each) => hasHostName(each) && each.name === at.report?.installed?.name) ?? at;
  const isClone = (at: SurveyedHost) => {
    const original = identify(at);
    if (at.report?.hostName === at.name) return true;
    if (original === at || original.report === null || identify(original) !== original) return false;
    return original.report.addresses.join() !== at.report?.addresses.join();
  };
  const at = [host, ...hosts].find((each) => each.report !== null && (isClone(each) ? each : identify(each)) === host);
  return host.found ?? at?.report ?? null;
}

/**
 * Returns the address by which the other hosts should reach a host. One that `others` have too, such as VirtualBox's
 * 10.0.2.15, is of no use. `former` is the address that the observer uses; one in the same /24 network is preferred.
 */
function chooseAddress(own: readonly string[], others: readonly string[], former: string | null): string | null {
  const unique = own.filter((address) => !others.includes(address));
  const getNetwork = (address: string) => address.slice(0, address.lastIndexOf("."));
  const isNear = (address: string) => former !== null && getNetwork(address) === getNetwork(former);
  return unique.find((address) => address === former) ?? unique.find(isNear) ?? unique[0] ?? null;
}
