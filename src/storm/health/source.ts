/** Defines what an observer knows about a cluster before it asks the daemons. */
import { parseConnectString } from "../../zookeeper/index.ts";
import { getConnectString, listNimbusSeeds, type StormConf } from "../conf/index.ts";
import type { TransactionalState } from "../topology/states.ts";
import type { ExpectedDaemon, HealthFacts, ProcessFacts } from "./facts.ts";

/** Runs `query` on what topologies keep in ZooKeeper. Null means that ZooKeeper has not answered in time. */
export type StateQuery = <T>(query: (state: TransactionalState) => Promise<T>) => Promise<T | null>;

/** The optional parts need access to the cluster's machines. */
export interface HealthSource {
  readonly daemons: readonly ExpectedDaemon[];
  /** See `HealthFacts`. */
  readonly isInside: boolean;
  /** How a command reaches the cluster, such as `--cluster classroom`. It may be empty. */
  readonly clusterOption: string;
  readonly queryState: StateQuery;
  listProcesses?(): Promise<readonly ProcessFacts[]>;
  /** Returns whether each service answers, by its role. A service that could not be asked is missing. */
  probeServices?(): Promise<ReadonlyMap<string, boolean>>;
  findLostCode?(): Promise<HealthFacts["lostCode"]>;
  findOtherNimbus?(): Promise<string | null>;
}

const titles = new Map(Object.entries({ zookeeper: "ZooKeeper", drpc: "DRPC", ui: "UI", prometheus: "Prometheus" }));

/** Returns the name for people of one of Storm's roles. */
export function getRoleTitle(role: string): string {
  return titles.get(role) ?? role;
}

/** Describes the daemons of a role that somebody else has started. A port below 1 is not asked. */
export function listForeignDaemons(
  role: string,
  addresses: readonly { host: string; port: number }[],
): ExpectedDaemon[] {
  return addresses.map(({ host, port }, index) => {
    const address = port > 0 ? { host, port } : null;
    return { id: `${role}${index + 1}`, role, title: getRoleTitle(role), node: host, host, address, isManaged: false };
  });
}

/** Returns the daemons that a storm.yaml names. Only nimbus knows the supervisors. */
export function listConfiguredDaemons(conf: StormConf): ExpectedDaemon[] {
  const port = Number(conf.get("drpc.http.port"));
  const drpcServers = [conf.get("drpc.servers") ?? []].flat().map((host) => ({ host: String(host), port }));
  return [
    ...listForeignDaemons("zookeeper", parseConnectString(getConnectString(conf))),
    ...listForeignDaemons("nimbus", listNimbusSeeds(conf)),
    ...listForeignDaemons("drpc", drpcServers),
  ];
}
