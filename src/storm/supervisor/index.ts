/** The supervisor runs the workers that nimbus has assigned to the slots of its node. */
export type { Unpack } from "./code-store.ts";
export { checkHealth, type HealthFault } from "./health-check.ts";
export { killWorkers } from "./kill-workers.ts";
export { readSupervisorSettings, type SupervisorSettings } from "./settings.ts";
export type { StandbyProcess } from "./standby-workers.ts";
export { type SupervisorOptions, startSupervisor } from "./supervisor.ts";
