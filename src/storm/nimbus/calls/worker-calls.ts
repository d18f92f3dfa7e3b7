/** Implements the Thrift methods that supervisors and workers call. */
import type { Assignment } from "../../../platform/wire/thrift/index.ts";
import type { NimbusContext } from "../nimbus-context.ts";
import type { NimbusCalls } from "../readiness.ts";
import { filterNodeAssignments } from "../scheduling/assignment-push.ts";
import { notAliveError } from "../topology-names.ts";

export function createWorkerCalls({ leader, state, heartbeats }: NimbusContext) {
  return {
    /** As in Storm, only the leader serves this call. Otherwise the supervisor falls back to ZooKeeper. */
    async getSupervisorAssignments({ node }) {
      if (leader.term === null) return null;
      const all = new Map<string, Assignment>();
      for (const [id, assignment] of await state.getAssignments()) if (assignment !== null) all.set(id, assignment);
      return { storm_assignment: filterNodeAssignments(node, all) };
    },
    /**
     * A standby nimbus rejects heartbeats, because storm-lab's supervisors keep their connection and would otherwise
     * never notice a new leader. Storm drops them silently, but its supervisors look up the leader for each heartbeat.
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
    /** A no-op: Storm keeps these metrics in a store that only its own API reads. */
    processWorkerMetrics: () => {},
  } satisfies Partial<NimbusCalls>;
}
