/** Builds the responses of `cluster/summary` and `nimbus/summary`. Source of every field: UIHelpers of Storm 2.8. */

import type { ClusterSummary } from "../../../../platform/wire/thrift/index.ts";
import type { clusterSummaryShape, nimbusSummaryShape, ShapeType } from "../../../../storm/client/ui-api/index.ts";
import { stormVersion } from "../../../../storm/cluster-state/index.ts";
import type { ApiContext } from "../api-context.ts";
import { formatDecimals, formatGenericResources, formatUptime } from "../format.ts";
import { getCapacity } from "./supervisors.ts";
import { getExternalLinks } from "./topology-page.ts";

export function buildClusterSummary(
  { supervisors, topologies }: ClusterSummary,
  { displaysResources, conf }: ApiContext,
): ShapeType<typeof clusterSummaryShape> {
  const slotsTotal = sum(supervisors, ({ num_workers }) => num_workers);
  const slotsUsed = sum(supervisors, ({ num_used_workers }) => num_used_workers);
  const totalMem = sum(supervisors, (each) => getCapacity(each).mem);
  const totalCpu = sum(supervisors, (each) => getCapacity(each).cpu);
  const usedMem = sum(supervisors, ({ used_mem = 0 }) => used_mem);
  const usedCpu = sum(supervisors, ({ used_cpu = 0 }) => used_cpu);
  const total = sumResources(supervisors.map(({ total_resources: each }) => each));
  return {
    user: null,
    stormVersion,
    stormVersionInfo: { version: stormVersion },
    supervisors: supervisors.length,
    topologies: topologies.length,
    slotsTotal,
    slotsUsed,
    slotsFree: slotsTotal - slotsUsed,
    executorsTotal: sum(topologies, ({ num_executors }) => num_executors),
    tasksTotal: sum(topologies, ({ num_tasks }) => num_tasks),
    schedulerDisplayResource: displaysResources,
    totalMem,
    totalCpu,
    availMem: totalMem - usedMem,
    availCpu: totalCpu - usedCpu,
    fragmentedMem: sum(supervisors, ({ fragmented_mem = 0 }) => fragmented_mem),
    fragmentedCpu: sum(supervisors, ({ fragmented_cpu = 0 }) => fragmented_cpu),
    memAssignedPercentUtil: formatPercent(usedMem, totalMem),
    cpuAssignedPercentUtil: formatPercent(usedCpu, totalCpu),
    availGenerics: formatGenericResources(
      total,
      sumResources(supervisors.map(({ used_generic_resources: used }) => used)),
    ),
    totalGenerics: formatGenericResources(total),
    ...getExternalLinks(conf),
  };
}

function sumResources(all: readonly (ReadonlyMap<string, number> | undefined)[]): Map<string, number> {
  const total = new Map<string, number>();
  for (const [name, amount] of all.flatMap((each) => [...(each ?? [])]))
    total.set(name, (total.get(name) ?? 0) + amount);
  return total;
}

/** Lists the nimbuses, including `nimbus.seeds` that are offline. As in Storm, localhost is never listed as offline. */
export function buildNimbusSummary(
  { nimbuses }: ClusterSummary,
  { conf, links }: ApiContext,
): ShapeType<typeof nimbusSummaryShape> {
  const there = new Set(nimbuses.map(({ host, port }) => `${host}:${port}`));
  const port = conf.getNumber("nimbus.thrift.port");
  const offline = conf
    .getStrings("nimbus.seeds")
    .filter((host) => !/^localhost$|^127\.0\.0\.1$|^::1$/.test(host) && !there.has(`${host}:${port}`));
  return {
    nimbuses: [
      ...nimbuses.map((each) => ({
        host: each.host,
        port: each.port,
        status: each.isLeader ? ("Leader" as const) : ("Not a Leader" as const),
        version: each.version,
        nimbusUpTimeSeconds: each.uptime_secs,
        nimbusUpTime: formatUptime(each.uptime_secs),
        nimbusLogLink: links.getNimbusLink(each.host),
      })),
      ...offline.map((host) => ({
        host,
        port: `${port}`,
        status: "Offline" as const,
        version: notApplicable,
        nimbusUpTimeSeconds: notApplicable,
        nimbusUpTime: notApplicable,
        nimbusLogLink: links.getNimbusLink(host),
      })),
    ],
  };
}

const notApplicable = "Not applicable";

function formatPercent(used: number, total: number): string {
  return total > 0 ? formatDecimals((used * 100) / total) : "0.0";
}

function sum<T>(all: readonly T[], of: (each: T) => number): number {
  return all.reduce((total, each) => total + of(each), 0);
}
