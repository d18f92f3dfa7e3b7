/** Finds the services whose data a plan deletes or abandons, and the topologies that use them. This code is pure. */
import { allServices, type KnownServers, type Service, servicePorts } from "../../src/services/index.ts";
import type { Conf } from "../../src/storm/topology/states.ts";
import { type ClusterLayout, getFolderOnNode } from "../cluster/layout.ts";
import { getServiceFolder } from "../cluster/service-daemons.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { Action, Plan } from "./actions.ts";
import type { ServiceLoss } from "./loss.ts";

export interface AffectedService extends Pick<ServiceLoss, "service" | "outcome"> {
  /** `former` means that the service is not in the cluster file, but may have data from an earlier run. */
  readonly status: "running" | "stopped" | "former";
}

/** Returns the services whose data the plan affects. `after` is null if the cluster is removed. */
export function findAffectedServices(
  plan: Plan,
  before: ClusterLayout,
  after: ClusterLayout | null,
): AffectedService[] {
  const { sharesMachine, createsMachines } = getTraits(before.spec);
  const actions = sharesMachine ? plan.actions : listActionsOnNode1(plan);
  return allServices.flatMap((service): AffectedService[] => {
    const folder = getServiceFolder(getFolderOnNode(before, 1), service);
    const isRemoved = actions.some((each) => each.kind === "remove" && folder.startsWith(`${each.path}/`));
    // Only a process that the plan stops is the cluster's own. Another server may have the same port.
    const isRunning = actions.some((each) => each.kind === "stop" && each.process.id === `${service}1`);
    const isNamed = before.spec.services?.includes(service) === true;
    const isDeleted = isRemoved || (isNamed && createsMachines && after === null);
    if (!isRunning) return isDeleted ? [{ service, outcome: "deleted", status: isNamed ? "stopped" : "former" }] : [];
    if (isDeleted) return [{ service, outcome: "deleted", status: "running" }];
    return after?.spec.services?.includes(service) ? [] : [{ service, outcome: "left", status: "running" }];
  });
}

/**
 * Returns the services that these component confs refer to: by a loopback address with the usual port or the one in
 * `servers`, by the address in `servers`, by the Redis state provider's default, or in the options of the Java agent
 * that redirects connections.
 */
export function listUsedServices(confs: readonly Conf[], servers: KnownServers = {}): Service[] {
  const text = JSON.stringify(confs);
  const loopback = String.raw`(?:localhost|127\.0\.0\.1)`;
  const hasDefaultRedis = new RegExp(`redis://(?:[^"]*@)?${loopback}[/"?]`).test(text) || confs.some(usesDefaultRedis);
  return allServices.filter(
    (service) =>
      new RegExp(`${loopback}:(?:${servicePorts[service]}|${servers[service]?.port})\\b`).test(text) ||
      text.includes(`${servers[service]?.host}:${servers[service]?.port}`) ||
      text.includes(`-Dstorm-lab.service.${service}=`) ||
      (service === "redis" && hasDefaultRedis),
  );
}

function usesDefaultRedis(conf: Conf): boolean {
  return /redis/i.test(String(conf["topology.state.provider"])) && !conf["topology.state.provider.config"];
}

/** Lists the actions on node1. If node1 moves to another host, the actions on both hosts are included. */
function listActionsOnNode1({ actions }: Plan): Action[] {
  const parts = actions.flatMap((action) => (action.kind === "hosts" ? action.parts : []));
  return parts.filter(({ number }) => number === 1).flatMap((part) => part.actions);
}
