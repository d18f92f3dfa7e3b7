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
            en: `A topology fetched the call to ${functionName} but did not return a result within drpc.request.timeout.secs.`,
            zh: `topology 已获取对 ${functionName} 的调用，但未在 drpc.request.timeout.secs 内返回结果`,
          },
        }
      : {
          why: {
            en: `No topology is fetching calls to ${functionName}.`,
            zh: `没有 topology 在处理对 ${functionName} 的调用`,
          },
          hint: {
            en: "Check that the topology is running and that the function name is correct.",
            zh: "请检查 topology 是否正在运行，以及函数名是否正确",
          },
        },
  );
}

export function shutdownError(): Failure {
  return DRPCExecutionException.error(
    { msg: "Server Shutting Down", type: "SERVER_SHUTDOWN" },
    {
      why: { en: "The DRPC server was stopped while the call was pending.", zh: "DRPC 服务器在调用完成前已停止" },
      hint: { en: "Call another server in drpc.servers.", zh: "请改为调用 drpc.servers 中的其他服务器" },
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
    { msg: `Request failed: the worker that fetched it ended ${deliveries} times in a row`, type: "FAILED_REQUEST" },
    {
      why: {
        en: "The topology's workers crash while processing this call.",
        zh: "topology 的 worker 在处理此调用时崩溃",
      },
      hint: { en: "Check the worker logs.", zh: "请查看 worker 日志" },
    },
  );
}

export function queueFullError(functionName: string, what: string): Failure {
  return DRPCExecutionException.error(
    { msg: `Too many pending calls: ${what}; the call to ${functionName} was rejected`, type: "INTERNAL_ERROR" },
    {
      why: {
        en: "Calls are arriving faster than the topologies can process them.",
        zh: "调用的到达速度超过了 topology 的处理速度",
      },
      hint: {
        en: "Make fewer concurrent calls, or give the topology more executors.",
        zh: "请减少并发调用，或为 topology 增加 executor",
      },
    },
  );
}
