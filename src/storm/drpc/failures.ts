/** The failures of a DRPC call. Where possible, the messages match those of Storm's DRPC server. */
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
          why: {
            en: `A topology fetched the call of ${functionName}, but sent no result within drpc.request.timeout.secs.`,
            zh: `有 topology 取走了 ${functionName} 的调用，但没有在 drpc.request.timeout.secs 内发回结果`,
          },
        }
      : {
          why: { en: `No topology fetches calls of ${functionName}.`, zh: `没有 topology 来取 ${functionName} 的调用` },
          hint: {
            en: "Check that the topology runs, and that its function has this name.",
            zh: "检查 topology 是否在运行，它的函数是不是这个名字",
          },
        },
  );
}

export function shutdownError(): Failure {
  return DRPCExecutionException.error(
    { msg: "Server Shutting Down", type: "SERVER_SHUTDOWN" },
    {
      why: { en: "The DRPC server was stopped while the call waited.", zh: "调用还在等待时，DRPC 服务器被停止了" },
      hint: { en: "Call another server in drpc.servers.", zh: "调用 drpc.servers 里的另一台服务器" },
    },
  );
}

export function requestFailedError(): Failure {
  return DRPCExecutionException.error({ msg: "Request failed", type: "FAILED_REQUEST" });
}

/** Converts an exception that a topology sent, keeping its message. The type defaults to FAILED_REQUEST. */
export function toFailure({ msg, type = "FAILED_REQUEST" }: DRPCExecutionException): Failure {
  return DRPCExecutionException.error({ msg, type });
}

export function tooManyDeliveriesError(deliveries: number): Failure {
  return DRPCExecutionException.error(
    { msg: `Request failed: ${deliveries} spouts fetched it and died, one after the other`, type: "FAILED_REQUEST" },
    {
      why: {
        en: "The workers of the topology die while they compute this call.",
        zh: "topology 的 worker 在计算这次调用时崩溃了",
      },
      hint: { en: "Read their logs.", zh: "查看它们的日志" },
    },
  );
}

export function queueFullError(functionName: string, what: string): Failure {
  return DRPCExecutionException.error(
    { msg: `Too many calls wait: ${what}; the call of ${functionName} is refused`, type: "INTERNAL_ERROR" },
    {
      why: { en: "Calls come faster than topologies answer them.", zh: "调用来得比 topology 回答得快" },
      hint: {
        en: "Make fewer calls at once, or give the topology more executors.",
        zh: "减少同时进行的调用，或给 topology 更多 executor",
      },
    },
  );
}
