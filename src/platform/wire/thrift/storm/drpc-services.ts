/** The calls of a DRPC server: clients use port 3772, topologies port 3773. */
import { list } from "../containers.ts";
import { method, service, voidType } from "../service.ts";
import { optional, required, struct } from "../struct.ts";
import { i32, string, type TypeOf } from "../types.ts";
import { AuthorizationException, DRPCExecutionException } from "./exceptions.ts";

/** Both fields are empty when no request waits. */
export const DRPCRequest = struct("DRPCRequest", {
  func_args: required(1, string),
  request_id: required(2, string),
});
export type DRPCRequest = TypeOf<typeof DRPCRequest>;

/** The result of a request, or why there is none. */
export const DRPCResult = struct("DRPCResult", {
  request_id: required(1, string),
  result: optional(2, string),
  failure: optional(3, DRPCExecutionException),
});
export type DRPCResult = TypeOf<typeof DRPCResult>;

const id = required(1, string);
const functionName = required(1, string);
const guarded = [AuthorizationException];

/** The service that DRPC clients call. The arguments are optional, because Storm's own clients may send null. */
export const DistributedRPC = service("DistributedRPC", {
  execute: method({ functionName, funcArgs: optional(2, string) }, string, [
    DRPCExecutionException,
    AuthorizationException,
  ]),
});

/**
 * The last two methods are storm-lab's own; Storm's server answers them with UNKNOWN_METHOD, and stays usable.
 * `fetchRequests` is a long poll: it returns up to `max` requests as soon as there are any, or none after `waitMs`.
 * `results` returns the results of many requests at once.
 */
export const DistributedRPCInvocations = service("DistributedRPCInvocations", {
  result: method({ id, result: optional(2, string) }, voidType, guarded),
  fetchRequest: method({ functionName }, DRPCRequest, guarded),
  failRequest: method({ id }, voidType, guarded),
  failRequestV2: method({ id, e: required(2, DRPCExecutionException) }, voidType, guarded),
  fetchRequests: method({ functionName, max: required(2, i32), waitMs: required(3, i32) }, list(DRPCRequest), guarded),
  results: method({ results: required(1, list(DRPCResult)) }, voidType, guarded),
});
