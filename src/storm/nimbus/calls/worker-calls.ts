/** The calls that supervisors and workers make. */
import type { Assignment } from "../../../platform/wire/thrift/index.ts";
import type { NimbusContext } from "../nimbus-context.ts";
import type { NimbusCalls } from "../readiness.ts";
import { filterNodeAssignments } from "../scheduling/assignment-push.ts";
import { notAliveError } from "../topology-names.ts";

export function createWorkerCalls({ leader, state, heartbeats }: NimbusContext) {
  return {
    /** Only the leader answers, as in Storm. The supervisor then asks ZooKeeper. */
    async getSupervisorAssignments({ node }) {
      if (leader.term === null) return null;
      const all = new Map<string, Assignment>();
      for (const [id, assignment] of await state.getAssignments()) if (assignment !== null) all.set(id, assignment);
      return { storm_assignment: filterNodeAssignments(node, all) };
    },
    /**
     * A nimbus that does not lead refuses heartbeats. Storm's nimbus drops them silently.
     * That does no harm there, since its supervisors look for the leader before each heartbeat.
     * Supervisors of storm-lab keep their connection, and would never notice a new leader.
     */
    async sendSupervisorWorkerHeartbeats({ heartbeats: { supervisor_id, worker_heartbeats } }) {
      await leader.require();
      for (const each of worker_heartbeats) heartbeats.record(each, supervisor_id);
    },
    async sendSupervisorWorkerHeartbeat({ heatbeat }) {
      await leader.require();
      if ((await state.getStormBase(heatbeat.storm_id)) === null) throw notAliveError(heatbeat.storm_id);
      heartbeats.record(heatbeat, null);
    },
    /** Storm keeps these metrics in a store that only its own API reads. */
    processWorkerMetrics: () => {},
  } satisfies Partial<NimbusCalls>;
}
