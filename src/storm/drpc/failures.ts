/** The reasons why a call has no result, in the words of Storm's DRPC server where it has them. */
import { DRPCExecutionException, type ThriftException } from "../../platform/wire/thrift/index.ts";

export type Failure = ThriftException<DRPCExecutionException>;
export type FailureType = NonNullable<DRPCExecutionException["type"]>;

export function getFailureType({ value: { type } }: Failure): FailureType {
  return type ?? "INTERNAL_ERROR";
}

export function timeoutError(functionName: string, wasFetched: boolean): Failure {
  return DRPCExecutionException.error(
    { msg: "Timed Out", type: "SERVER_TIMEOUT" },
    wasFetched
      ? {
          why: `A topology fetched the call of ${functionName}, but sent no result within drpc.request.timeout.secs.`,
        }
      : {
          why: `No topology fetches calls of ${functionName}.`,
          hint: "Check that the topology runs, and that its function has this name.",
        },
  );
}

export function shutdownError(): Failure {
  return DRPCExecutionException.error(
    { msg: "Server Shutting Down", type: "SERVER_SHUTDOWN" },
    { why: "The DRPC server was stopped while the call waited.", hint: "Call another of drpc.servers." },
  );
}

export function requestFailedError(): Failure {
  return DRPCExecutionException.error({ msg: "Request failed", type: "FAILED_REQUEST" });
}

/** Returns the topology's own text. A failure without a kind is a failed request. */
export function toFailure({ msg, type = "FAILED_REQUEST" }: DRPCExecutionException): Failure {
  return DRPCExecutionException.error({ msg, type });
}

export function tooManyDeliveriesError(deliveries: number): Failure {
  return DRPCExecutionException.error(
    { msg: `Request failed: ${deliveries} spouts fetched it and died, one after the other`, type: "FAILED_REQUEST" },
    { why: "The workers of the topology die while they compute this call.", hint: "Read their logs." },
  );
}

export function queueFullError(functionName: string, what: string): Failure {
  return DRPCExecutionException.error(
    { msg: `Too many calls wait: ${what}; the call of ${functionName} is refused`, type: "INTERNAL_ERROR" },
    {
      why: "Calls come faster than topologies answer them.",
      hint: "Make fewer calls at once, or give the topology more executors.",
    },
  );
}
