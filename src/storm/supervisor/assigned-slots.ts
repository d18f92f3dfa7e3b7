/** Computes what each slot of this node should run, from the assignments in ZooKeeper. This code is pure. */
import type { Assignment, LocalAssignment } from "../../platform/wire/thrift/index.ts";

/**
 * Returns the assignment of each port. Nimbus never gives a port to two topologies; if it happens,
 * the first by name gets it.
 */
export function computeAssignedSlots(
  supervisorId: string,
  assignments: ReadonlyMap<string, Assignment>,
): Map<number, LocalAssignment> {
  const slots = new Map<number, LocalAssignment>();
  for (const topologyId of [...assignments.keys()].sort()) {
    const assignment = assignments.get(topologyId) as Assignment;
    const mine = new Map<number, Array<{ task_start: number; task_end: number }>>();
    for (const [[first, last], { node, port }] of assignment.executor_node_port) {
      const [at] = port;
      if (node !== supervisorId || at === undefined || first === undefined || last === undefined) continue;
      mine.set(at, [...(mine.get(at) ?? []), { task_start: first, task_end: last }]);
    }
    for (const [port, executors] of mine) {
      if (slots.has(port)) continue;
      executors.sort((a, b) => a.task_start - b.task_start);
      const owner = assignment.owner === undefined ? {} : { owner: assignment.owner };
      const isHere = ([slot]: Assignment["worker_resources"][number]) =>
        slot.node === supervisorId && slot.port.has(port);
      const [, resources] = assignment.worker_resources.find(isHere) ?? [];
      slots.set(port, {
        topology_id: topologyId,
        executors,
        ...owner,
        ...(resources === undefined ? {} : { resources }),
      });
    }
  }
  return slots;
}
