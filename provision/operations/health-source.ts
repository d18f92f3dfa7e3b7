/** Tells the diagnosis which daemons a cluster should have, and gives it access to their processes. */

import {
  type ExternalServer,
  isService,
  listExternalServers,
  serviceTitles,
  toEndpoint,
} from "../../src/services/index.ts";
import {
  type DaemonFacts,
  type ExpectedDaemon,
  getRoleTitle,
  type HealthSource,
  listForeignDaemons,
  type ProcessFacts,
} from "../../src/storm/health/index.ts";
import type { ClusterLayout, Daemon } from "../cluster/layout.ts";
import { getClusterServices } from "../cluster/service-daemons.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { readIdleStop } from "../idle/idle-files.ts";
import { readNetworkFaults } from "../processes/fault-file.ts";
import { findLostCode } from "../processes/lost-code.ts";
import { getClusterFilePath, getClusterFolder, type ProvisionContext } from "../site/provision-context.ts";
import type { ProcessRow } from "../site/site.ts";
import { readRunningFile } from "./cluster-file.ts";
import { createSite } from "./create-site.ts";
import { findOtherNimbus } from "./other-cluster.ts";
import { findNetworkProblems } from "./probe-network.ts";
import { findResourceProblems } from "./probe-resources.ts";
import { fetchSilentServices } from "./services.ts";
import { listInnerHosts } from "./slot-workers.ts";
import { queryClusterTransactional } from "./stored-state.ts";
import { surveyFromHost, surveyHosts } from "./survey-hosts.ts";
import { readWholeLayout } from "./whole-layout.ts";

/**
 * Opens the source. If `layout` is a single node's part, it covers only this machine, because a command there cannot
 * repair the others. `isForWeb` adds them.
 */
export async function openHealthSource(
  context: ProvisionContext,
  layout: ClusterLayout,
  isForWeb = false,
): Promise<HealthSource> {
  const { runtime } = context;
  const site = createSite(context, layout);
  const whole = await readWholeLayout(runtime, layout);
  const isPart = whole !== layout;
  const nodeReports = isPart && isForWeb ? await import("./node-reports.ts") : null;
  const hosts = listInnerHosts(whole);
  const getHost = (node: string) => hosts.get(node) ?? node;
  const existing = whole.ensemble.servers.length > 0 ? [] : whole.zooKeepers;
  // Log in first, so that the login does not count against the daemons' short timeouts. A failed login is reported
  // later, when the processes are listed.
  await context.hosts.enter(layout.spec).catch(() => false);
  return {
    daemons: [
      ...listForeignDaemons(
        "zookeeper",
        existing.map(({ host, clientPort: port }) => ({ host, port })),
      ),
      ...whole.daemons.map((daemon) => toExpectedDaemon(daemon, getHost(daemon.node), whole)),
      ...listExternalServers(whole.spec.services).map(toExternalDaemon),
    ],
    isInside: isPart,
    clusterOption: `--cluster ${layout.spec.name}`,
    queryState: (query) => queryClusterTransactional(context, layout, query),
    listProcesses: async () => {
      const rows = await Promise.all([site.list(), nodeReports?.listOtherProcesses(runtime, layout, whole) ?? []]);
      return rows.flat().map((row) => toProcessFacts(row, getHost(row.node)));
    },
    readNetworkFaults: () => readNetworkFaults(context, layout),
    probeServices: async () => {
      const services = [
        ...getClusterServices(layout).services,
        ...listExternalServers(layout.spec.services).map(({ name }) => name),
      ];
      const silent = services.length === 0 ? null : await fetchSilentServices(context, layout);
      return new Map(silent === null ? [] : services.map((service) => [service, !silent.includes(service)]));
    },
    checkResources: (daemons) => {
      const alive = daemons.filter(({ process }) => process !== "stopped").map(({ id }) => id);
      return (
        nodeReports?.checkAllResources(runtime, layout, whole, alive) ??
        findResourceProblems(context, layout, listLostNodes(daemons), alive)
      );
    },
    ...(getTraits(whole.spec).usesHostList && {
      surveyHosts: () => survey(context, layout, whole),
      checkNetwork: (daemons) => findNetworkProblems(context, layout, listLostNodes(daemons)),
    }),
    ...(!isPart && {
      findLostCode: () => findLostCode(runtime, layout, site),
      readIdleStop: () => readIdleStop(runtime, getClusterFolder(context, layout.spec.name)),
      findOtherNimbus: async (processes) => {
        // A local daemon exits if its port is taken.
        const holdsPorts =
          getTraits(layout.spec).sharesMachine && (await processes).every(({ state }) => state === "running");
        return holdsPorts ? null : findOtherNimbus(runtime, layout);
      },
    }),
  };
}

function listLostNodes(daemons: readonly DaemonFacts[]): string[] {
  return daemons.filter(({ process }) => process === "lost").map(({ node }) => node);
}

async function survey(context: ProvisionContext, layout: ClusterLayout, whole: ClusterLayout) {
  const { spec } = whole;
  if (whole === layout) {
    const { source } = await readRunningFile(context, spec.name);
    return surveyHosts(context, spec, source ?? getClusterFilePath(context, spec.name));
  }
  return surveyFromHost(context.runtime, whole, layout.nodes[0]?.name ?? "");
}

function toExpectedDaemon(daemon: Daemon, host: string, { nodes }: ClusterLayout): ExpectedDaemon {
  const { id, role, node, ports } = daemon;
  const address = ["zookeeper", "nimbus", "ui", "drpc"].includes(role) ? ports[0] : null;
  const title = isService(role) ? serviceTitles[role] : getRoleTitle(role);
  const slotPorts = role === "supervisor" ? nodes.find(({ name }) => name === node)?.slotPorts : undefined;
  return { id, role, title, node, host, address: address ?? null, isManaged: true, ...(slotPorts && { slotPorts }) };
}

/** Describes an external server. It needs no `address`, because `probeServices` checks it. */
function toExternalDaemon(server: ExternalServer): ExpectedDaemon {
  const { name, address } = server;
  const { host } = toEndpoint(server);
  return {
    id: `${name}1`,
    role: name,
    title: serviceTitles[name],
    node: host,
    host,
    address: null,
    isManaged: false,
    externalAddress: address,
  };
}

function toProcessFacts(row: ProcessRow, host: string): ProcessFacts {
  const {
    id,
    state,
    error,
    topology,
    ports: [port = 0],
    isJava,
    isOrphan,
    outdatedKeys,
  } = row;
  return {
    id,
    host,
    state,
    error,
    ...(isOrphan && { isOrphan }),
    ...(outdatedKeys && { outdatedKeys }),
    ...(topology !== null && { worker: { topologyId: topology, port, isJava: isJava === true } }),
  };
}
