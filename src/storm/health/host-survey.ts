/** The facts about a cluster's SSH hosts: whether they can be reached, and which addresses their names resolve to. */

/** What a machine reports about itself. */
export interface MachineReport {
  /** Its own name, without the domain. */
  readonly hostName: string;
  /** Its IPv4 addresses except loopback. Those of bridges for containers and virtual machines come last. */
  readonly addresses: readonly string[];
  /** True if it has no network link, or none on the interface that a host name of the cluster points to. */
  readonly isOffline: boolean;
  /** The address to which it resolves each host name of the cluster. A name that does not resolve is omitted. */
  readonly names: Readonly<Record<string, string>>;
  /** The node whose files it holds, with that node's host name in cluster.yaml. Null if it holds none. */
  readonly installed: { readonly node: string; readonly name: string } | null;
}

/** Where the observer connects to reach a host. */
export interface HostRoute {
  /** The name that the observer resolves, or null if `file` contains the address itself. */
  readonly name: string | null;
  /** Null if the name does not resolve. */
  readonly address: string | null;
  readonly port: number;
  /** The file that decides the address: the observer's hosts file, its SSH configuration, or cluster.yaml. */
  readonly file: string;
  /** False behind a jump host, a ProxyCommand or a forwarded port, where the host's own addresses do not apply. */
  readonly isDirect: boolean;
}

export interface ChangedKey {
  /** The `file:line` of the known key. */
  readonly location: string;
  /** The command that removes the known key. */
  readonly removal: string;
  /** True if the new key is known as that of another host. */
  readonly isOfOtherHost: boolean;
}

export interface SurveyedHost {
  /** The node's name, such as `node2`. */
  readonly node: string;
  /** The machine's display name. */
  readonly title: string;
  /** The name or address in cluster.yaml. */
  readonly name: string;
  readonly route: HostRoute;
  /** The report of the machine that responded at `route`, which may be another host. Null if there is none. */
  readonly report: MachineReport | null;
  /** The error code of a failed connection, such as `EHOSTUNREACH`, or `LOGIN_TIMEOUT` if SSH did not respond. */
  readonly failure: string | null;
  /** Set if the machine at `route` has another host key than the known one. */
  readonly changedKey: ChangedKey | null;
  /** The report of the host itself, if it was found somewhere else than at `route`. */
  readonly found: MachineReport | null;
}

export interface HostSurvey {
  readonly hosts: readonly SurveyedHost[];
  /** The node on which the observer runs, or null if that is not known to be one of the hosts. */
  readonly ownNode: string | null;
}
