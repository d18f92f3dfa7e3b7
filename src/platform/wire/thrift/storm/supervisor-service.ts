/**
 * The calls of a supervisor, on port 6628.
 * Nimbus pushes assignments; local workers send heartbeats and read their assignments.
 */
import { method, service, voidType } from "../service.ts";
import { required } from "../struct.ts";
import { string } from "../types.ts";
import { Assignment, SupervisorAssignments } from "./cluster-state.ts";
import { AuthorizationException, NotAliveException } from "./exceptions.ts";
import { SupervisorWorkerHeartbeat } from "./heartbeats.ts";
import { supervisorLogs } from "./logs.ts";
import { supervisorResults } from "./results.ts";

export const Supervisor = service("Supervisor", {
  sendSupervisorAssignments: method({ assignments: required(1, SupervisorAssignments) }, voidType, [
    AuthorizationException,
  ]),
  getLocalAssignmentForStorm: method({ id: required(1, string) }, Assignment, [
    NotAliveException,
    AuthorizationException,
  ]),
  sendSupervisorWorkerHeartbeat: method({ heartbeat: required(1, SupervisorWorkerHeartbeat) }, voidType, [
    AuthorizationException,
  ]),
  ...supervisorResults,
  ...supervisorLogs,
});
