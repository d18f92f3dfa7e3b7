/** The nimbus daemon accepts and schedules topologies, stores their code and serves Storm's clients. */

export { type RunningNimbus, startNimbus } from "./nimbus.ts";
export { mapSubmittedTasks } from "./normalize.ts";
export type { SchedulerListener, SchedulerRequest, SchedulerThread } from "./scheduling/scheduler-file.ts";
export { aggregateTopologyStats } from "./stats/topology-stats.ts";
export { invalidTopologyError, validateSubmission, validateTopology } from "./validate-topology.ts";
