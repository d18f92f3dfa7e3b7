/**
 * Collects cluster-wide metrics from ZooKeeper when Prometheus scrapes. Concurrent scrapes share one read, and the
 * metrics are omitted on a timeout. As in Storm, only the leader reports them, to avoid duplicates.
 */

import { gauge, type MetricFamily } from "../../../network/metrics/index.ts";
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { StormBase, SupervisorInfo, TopologyStatus } from "../../../platform/wire/thrift/index.ts";
import { withTimeout } from "../../../runtime/index.ts";
import type { NimbusContext } from "../nimbus-context.ts";
import { listExecutorLocations, readExecutorHeartbeats } from "../stats/executor-heartbeats.ts";
import { mapTasksToComponents } from "../system-topology.ts";
import { readTopologyBases } from "../topology-names.ts";
import { buildTopologyFamilies, type MeasuredTopology } from "./topology-families.ts";

type Sources = Pick<NimbusContext, "runtime" | "conf" | "state" | "store" | "leader">;

/** The timeout for reading the cluster. It is below Prometheus's default scrape timeout of ten seconds. */
const timeoutMs = 5000;

export class ClusterCollector {
  readonly #sources: Sources;
  #inFlight: Promise<MetricFamily[] | null> | null = null;

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  async collectFamilies(): Promise<MetricFamily[]> {
    const leads = this.#sources.leader.term !== null;
    const found = leads ? await this.#readWithTimeout() : [];
    return [
      gauge("storm_nimbus_leader", "1 if this nimbus is the leader.", Number(leads)),
      gauge(
        "storm_nimbus_cluster_unread",
        "1 if this nimbus is the leader but could not read the cluster's metrics from ZooKeeper.",
        Number(found === null),
      ),
      ...(found ?? []),
    ];
  }

  #readWithTimeout(): Promise<MetricFamily[] | null> {
    this.#inFlight ??= this.#read().finally(() => {
      this.#inFlight = null;
    });
    return withTimeout(this.#sources.runtime.timers, timeoutMs, this.#inFlight, () => null);
  }

  /** Returns null when the cluster cannot be read. */
  async #read(): Promise<MetricFamily[] | null> {
    const { state, runtime } = this.#sources;
    try {
      const [supervisors, nimbuses, bases] = await Promise.all([
        state.getSupervisorInfos(),
        state.listNimbuses(),
        readTopologyBases(state),
      ]);
      const topologies = await Promise.all([...bases].map(([id, base]) => this.#measure(id, base)));
      return [
        gauge("storm_cluster_nimbuses", "Nimbuses.", nimbuses.length),
        gauge("storm_cluster_supervisors", "Supervisors.", supervisors.size),
        buildSlotsFamily([...supervisors.values()]),
        buildStatusFamily([...bases.values()]),
        ...buildTopologyFamilies(topologies.filter((each) => each !== null)),
      ];
    } catch (error) {
      runtime.log.debug(`Could not read the cluster's metrics: ${getErrorMessage(error)}`);
      return null;
    }
  }

  /** Returns null if the topology's code has been deleted or not yet replicated to this nimbus. */
  async #measure(id: string, { name }: StormBase): Promise<MeasuredTopology | null> {
    const { state, store, conf } = this.#sources;
    const [stored, assignment] = await Promise.all([store.read(id), state.getAssignment(id)]);
    if (stored === null) return null;
    const components = mapTasksToComponents({ ...conf.values, ...stored.conf }, stored.topology);
    const locations = listExecutorLocations(assignment, components);
    return { name, locations, heartbeats: await readExecutorHeartbeats(state, id, locations) };
  }
}

function buildSlotsFamily(supervisors: readonly SupervisorInfo[]): MetricFamily {
  const sum = (of: (info: SupervisorInfo) => number) => supervisors.reduce((total, info) => total + of(info), 0);
  const used = sum(({ used_ports }) => used_ports?.length ?? 0);
  const free = sum(({ meta, used_ports }) => Math.max(0, (meta?.length ?? 0) - (used_ports?.length ?? 0)));
  return gauge("storm_cluster_slots", "Number of slots across all supervisors.", [
    [{ state: "used" }, used],
    [{ state: "free" }, free],
  ]);
}

function buildStatusFamily(bases: readonly StormBase[]): MetricFamily {
  const each: readonly TopologyStatus[] = ["ACTIVE", "INACTIVE", "REBALANCING", "KILLED"];
  return gauge(
    "storm_cluster_topologies",
    "Number of topologies, by status.",
    each.map((status) => [{ status }, bases.filter((base) => base.status === status).length] as const),
  );
}
