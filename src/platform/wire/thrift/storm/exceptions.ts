/** The exceptions that Storm's services declare. Each carries a message; the one of DRPC also says what kind of failure it was. */
import { exitCodes, suggest } from "../../../base/index.ts";
import { exception } from "../exception.ts";
import { optional, required } from "../struct.ts";
import { enumeration, string, type TypeOf } from "../types.ts";

const message = { msg: required(1, string) };

export const AlreadyAliveException = exception("AlreadyAliveException", message, {
  code: "SL-STORM-ALREADY-ALIVE",
  why: "Two topologies of one cluster cannot have the same name.",
  hint: "Kill the running topology first, or submit with another name.",
  exitCode: exitCodes.conflict,
});

export const NotAliveException = exception("NotAliveException", message, {
  code: "SL-STORM-NOT-ALIVE",
  why: "It was killed, or never submitted to this cluster.",
  hint: suggest("{0}   shows the names of the topologies", "storm-lab list"),
  exitCode: exitCodes.refused,
});

export const AuthorizationException = exception("AuthorizationException", message, {
  code: "SL-STORM-AUTHORIZATION",
  why: "This user does not have the permission.",
  hint: "Log in as the owner of the topology, or as an administrator of the cluster.",
  exitCode: exitCodes.access,
});

export const InvalidTopologyException = exception("InvalidTopologyException", message, {
  code: "SL-STORM-INVALID-TOPOLOGY",
  why: "Nimbus checks each topology and its configuration, and found a mistake.",
  hint: "Correct what the message names, and run the command again.",
  exitCode: exitCodes.refused,
});

export const KeyNotFoundException = exception("KeyNotFoundException", message, {
  code: "SL-STORM-KEY-NOT-FOUND",
  why: "The blob store has no such key.",
  hint: suggest("{0}   shows the keys", "storm-lab blobstore list"),
  exitCode: exitCodes.refused,
});

export const IllegalStateException = exception("IllegalStateException", message, {
  code: "SL-STORM-ILLEGAL-STATE",
  why: "This is not possible in the cluster's current state.",
  hint: "First do what the message says.",
  exitCode: exitCodes.conflict,
});

export const KeyAlreadyExistsException = exception("KeyAlreadyExistsException", message, {
  code: "SL-STORM-KEY-ALREADY-EXISTS",
  why: "The blob store has this key already.",
  hint: "Update the blob, delete it first, or use another key.",
  exitCode: exitCodes.conflict,
});

export const DRPCExceptionType = enumeration({
  INTERNAL_ERROR: 0,
  SERVER_SHUTDOWN: 1,
  SERVER_TIMEOUT: 2,
  FAILED_REQUEST: 3,
});
export type DRPCExceptionType = TypeOf<typeof DRPCExceptionType>;

export const DRPCExecutionException = exception(
  "DRPCExecutionException",
  { ...message, type: optional(2, DRPCExceptionType) },
  {
    code: "SL-STORM-DRPC-EXECUTION",
    why: "The topology failed the call, or did not answer in time.",
    hint: suggest(
      "{0}   shows whether the function's topology runs; {1}   shows what it threw",
      "storm-lab list",
      "storm-lab logs --level error",
    ),
    exitCode: exitCodes.refused,
  },
);
export type DRPCExecutionException = TypeOf<typeof DRPCExecutionException>;
