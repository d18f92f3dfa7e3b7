/** Defines the input of a health check: the information about a cluster that is available before probing it. */

import type { NetworkFault, Runtime } from "../../runtime/index.ts";
import { parseConnectString } from "../../zookeeper/index.ts";
import { getConnectString, listDrpcHosts, listNimbusSeeds, type StormConf } from "../conf/index.ts";
import type { TransactionalState } from "../topology/states.ts";
import type { DaemonFacts, ExpectedDaemon, HealthFacts, IdleStop, ProcessFacts } from "./facts.ts";
import type { Problem } from "./problem.ts";
import { queryTransactional } from "./state-query.ts";

/** Runs `query` on the state that topologies store in ZooKeeper. Returns null if ZooKeeper does not respond in time. */
export type StateQuery = <T>(query: (state: TransactionalState) => Promise<T>) => Promise<T | null>;

/** The optional parts need access to the cluster's machines. */
export interface HealthSource {
  readonly daemons: readonly ExpectedDaemon[];
  /** See `HealthFacts`. */
  readonly isInside: boolean;
  /** The option that selects the cluster, such as `--cluster classroom`. It may be empty. */
  readonly clusterOption: string;
  readonly queryState: StateQuery;
  listProcesses?(): Promise<readonly ProcessFacts[]>;
  /** Returns whether each service responds, keyed by role. Services that could not be probed are omitted. */
  probeServices?(): Promise<ReadonlyMap<string, boolean>>;
  findLostCode?(): Promise<HealthFacts["lostCode"]>;
  findOtherNimbus?(processes: Promise<readonly ProcessFacts[]>): Promise<string | null>;
  readNetworkFaults?(): Promise<readonly NetworkFault[]>;
  readIdleStop?(): Promise<IdleStop | null>;
  surveyHosts?(): Promise<HealthFacts["survey"]>;
  /** Looks for full disks, and for out-of-memory kills of the stopped daemons. */
  checkResources?(daemons: readonly DaemonFacts[]): Promise<readonly Problem[]>;
  /** Has the hosts connect to each other, which takes seconds if one of them is cut off. */
  checkNetwork?(daemons: readonly DaemonFacts[]): Promise<readonly Problem[]>;
}

const titles = new Map(Object.entries({ zookeeper: "ZooKeeper", drpc: "DRPC", ui: "UI", prometheus: "Prometheus" }));

/** Returns the display name of a daemon role. */
export function getRoleTitle(role: string): string {
  return titles.get(role) ?? role;
}

/** Describes daemons that storm-lab did not start. A daemon whose port is below 1 is not probed. */
export function listForeignDaemons(
  role: string,
  addresses: readonly { host: string; port: number }[],
): ExpectedDaemon[] {
  return addresses.map(({ host, port }, index) => {
    const address = port > 0 ? { host, port } : null;
    return { id: `${role}${index + 1}`, role, title: getRoleTitle(role), node: host, host, address, isManaged: false };
  });
}

/** Returns the source for a cluster that storm-lab did not create, which is known only from its storm.yaml. */
export function createHandBuiltSource(runtime: Runtime, conf: StormConf): HealthSource {
  const queryState: StateQuery = (query) => queryTransactional(runtime, conf, query);
  return { daemons: listConfiguredDaemons(conf), isInside: false, clusterOption: "", queryState };
}

/** Returns the daemons listed in storm.yaml. Supervisors are not included, because only nimbus has a list of them. */
function listConfiguredDaemons(conf: StormConf): ExpectedDaemon[] {
  const port = Number(conf.get("drpc.port"));
  const drpcServers = listDrpcHosts(conf).map((host) => ({ host, port }));
  return [
    ...listForeignDaemons("zookeeper", parseConnectString(getConnectString(conf))),
    ...listForeignDaemons("nimbus", listNimbusSeeds(conf)),
    ...listForeignDaemons("drpc", drpcServers),
  ];
}
