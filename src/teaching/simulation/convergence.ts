/** Checks whether a cluster has converged after its faults ended, and describes any remaining difference. */

import type { Observer } from "./observer.ts";
import type { SimulatedCluster } from "./simulated-cluster.ts";
import { listSlots } from "./state-tracker.ts";
import type { Student } from "./student.ts";

/** Returns a description of the first problem, or null. */
export function findDivergence(cluster: SimulatedCluster, observer: Observer, student: Student): string | null {
  const { tracker } = observer;
  const serving = cluster.zooKeeper.serving.size;
  if (serving < cluster.zooKeeper.hosts.length) return `${serving} ZooKeeper servers are serving clients`;
  if (cluster.leaders.length !== 1) return `${cluster.leaders.length} nimbuses lead`;
  const away = cluster.supervisorHosts.length - tracker.supervisors.size;
  if (away !== 0) return `${away} supervisors are not registered in ZooKeeper`;
  for (const [id, { status }] of tracker.topologies)
    if (status === "KILLED" || status === "REBALANCING") return `${id} is ${status}`;
  return (
    findNameTwice(observer) ??
    findBrokenAnswer(observer, student) ??
    findUnassigned(observer) ??
    findWorkerMismatch(cluster, observer)
  );
}

function findNameTwice({ tracker }: Observer): string | null {
  const names = [...tracker.topologies.values()].map(({ name }) => name);
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  return twice === undefined ? null : `there are two topologies called ${twice}`;
}

/** Finds a topology whose state contradicts nimbus's last response. */
export function findBrokenAnswer({ tracker }: Observer, { confirmedStates }: Student): string | null {
  const names = [...tracker.topologies.values()].map(({ name }) => name);
  for (const [name, what] of confirmedStates) {
    if (what === "alive" && !names.includes(name)) return `${name} is missing after a confirmed submit`;
    if (what === "killed" && names.includes(name)) return `${name} still exists after a confirmed kill`;
  }
  return null;
}

function findUnassigned({ tracker }: Observer): string | null {
  for (const [id, base] of tracker.topologies) {
    const assignment = tracker.assignments.get(id);
    const slots = assignment === undefined ? 0 : listSlots(assignment).size;
    if (slots !== base.num_workers) return `${id} has ${slots} slots but requested ${base.num_workers}`;
    const executors = [...(base.component_executors ?? [])].reduce((sum, [, count]) => sum + count, 0);
    const placed = assignment?.executor_node_port.length ?? 0;
    if (placed < executors) return `${id} has ${placed} of its executors placed`;
  }
  return null;
}

/** Finds a topology whose workers do not match its assignment, or whose tuples do not flow. */
function findWorkerMismatch(cluster: SimulatedCluster, { tracker, acked }: Observer): string | null {
  const expected = new Set<string>();
  for (const [id, assignment] of tracker.assignments)
    for (const slot of listSlots(assignment)) {
      const at = slot.lastIndexOf(":");
      expected.add(`${id} on ${tracker.getHost(slot.slice(0, at))}${slot.slice(at)}`);
    }
  const running = new Set(cluster.workers.map(({ topologyId, host, port }) => `${topologyId} on ${host}:${port}`));
  for (const each of expected) if (!running.has(each)) return `no worker is running ${each}`;
  for (const each of running) if (!expected.has(each)) return `a worker is running ${each} without an assignment`;
  for (const id of tracker.topologies.keys()) if (!acked.has(id)) return `no sentence of ${id} was acked`;
  return null;
}
