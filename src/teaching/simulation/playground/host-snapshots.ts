/** Takes snapshots of a simulated cluster's hosts. */
import type { SimulatedProcess } from "../../../runtime/simulated/index.ts";
import { parseTopologyName } from "../../../storm/topology/index.ts";
import type { FaultInjector } from "../fault-injector.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import type { HostSnapshot, ProcessSnapshot } from "./messages.ts";

export function snapshotHosts(cluster: SimulatedCluster, disturber: FaultInjector): HostSnapshot[] {
  const { world, hosts, zooKeeper, workers, leaders } = cluster;
  const { serving } = zooKeeper;
  // A host without power is shown as down, and not as cut off.
  const isCut = (a: string, b: string) =>
    world.host(a).up && world.host(b).up && !(world.canReach(a, b) && world.canReach(b, a));
  return hosts.map((name) => {
    const role = cluster.getRole(name);
    const leads = leaders.includes(name) || serving.get(name)?.role?.mode === "leader";
    const following = role === "zookeeper" && !serving.has(name) ? "looking" : "runs";
    const running = leads ? "leads" : following;
    const daemon = { name, state: getState(cluster.findDaemon(name), running), topology: "" };
    const own = workers.filter(({ host }) => host === name).sort((a, b) => a.port - b.port);
    const ofWorkers = own.map(({ port, process, topologyId }) => ({
      name: `${name}:${port}`,
      state: getState(process, "runs"),
      // A topology's id is its name, a counter and a time.
      topology: parseTopologyName(topologyId),
    }));
    const cutFrom = hosts.filter((other) => isCut(name, other));
    return { name, role, processes: [daemon, ...ofWorkers], cutFrom, canHeal: disturber.canHeal(name) };
  });
}

function getState(process: SimulatedProcess | null, running: ProcessSnapshot["state"]): ProcessSnapshot["state"] {
  if (process === null) return "down";
  return process.stopped ? "paused" : running;
}
