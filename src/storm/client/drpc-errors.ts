/** Defines the errors of the DRPC client. */

import {
  defineError,
  exitCodes,
  type StormLabError,
  suggest,
  translateErrorMessage,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { DRPCExecutionException } from "../../platform/wire/thrift/index.ts";

export interface ServerFailure {
  readonly server: { readonly host: string; readonly port: number };
  readonly error: unknown;
}

const drpcNoServerError = defineError({
  code: "SL-DRPC-NO-SERVER",
  meaning: {
    en: "No DRPC server responded to a call: no server is configured, or none is running at the configured addresses.",
    zh: "没有 DRPC 服务器响应调用：未配置服务器，或配置的地址上没有服务器在运行。",
  },
  hint: {
    en: "Start a DRPC server with `storm-lab drpc`, and specify it in drpc.servers or with --server HOST:PORT.",
    zh: "请用 `storm-lab drpc` 启动 DRPC 服务器，并通过 drpc.servers 或 --server HOST:PORT 指定。",
  },
});

export function noDRPCServerError(functionName: string, failures: readonly ServerFailure[]): StormLabError {
  const errors = new Map(failures.map(({ server, error }) => [`${server.host}:${server.port}`, error]));
  const addresses = [...errors.keys()].join(", ");
  const describe = (language: keyof Text) =>
    [...errors.values()].map((error) => translateErrorMessage(error, language));
  return drpcNoServerError({
    what: {
      en: `no DRPC server responded to the call to "${functionName}" (${addresses})`,
      zh: `没有 DRPC 服务器响应对“${functionName}”的调用（${addresses}）`,
    },
    why: { en: describe("en").join("; "), zh: describe("zh").join("；") },
    hint: suggest(
      {
        en: `run \`{0}\` to start a stopped server, \`{1}\` to add one to the cluster, or \`{2}\` to run one without a \
cluster. On a manually installed cluster, run \`storm drpc\` on the server machine`,
        zh: "运行 `{0}` 启动已停止的服务器，运行 `{1}` 为集群添加服务器，或运行 `{2}` 启动独立的服务器。如果是手动搭建的集群，请在对应的机器上运行 `storm drpc`",
      },
      "storm-lab start",
      "storm-lab scale drpc=1",
      "storm-lab drpc --standalone",
    ),
    exitCode: exitCodes.noCluster,
    retriable: true,
    cause: failures.at(-1)?.error,
  });
}

export function notConfiguredError(): StormLabError {
  return drpcNoServerError({
    what: { en: "getConfiguredClient cannot locate your cluster", zh: "getConfiguredClient 无法确定集群的位置" },
    why: {
      en: "it only works in the file started by `storm-lab run`",
      zh: "该函数只能在由 `storm-lab run` 启动的文件中使用",
    },
    hint: {
      en: "call it in that file, or use `new DRPCClient(host, port)`",
      zh: "请在该文件中调用，或改用 `new DRPCClient(host, port)`",
    },
    exitCode: exitCodes.usage,
  });
}

export function noDRPCServersConfiguredError(): StormLabError {
  return drpcNoServerError({
    what: { en: "no DRPC server address specified", zh: "未指定 DRPC 服务器的地址" },
    why: { en: "drpc.servers is not set in the configuration", zh: "配置中未设置 drpc.servers" },
    hint: {
      en: "pass --server HOST:3772, or set drpc.servers in storm.yaml",
      zh: "请指定 --server HOST:3772，或在 storm.yaml 中设置 drpc.servers",
    },
    exitCode: exitCodes.usage,
  });
}

/**
 * Adds the function's name to an error, because the server, like Storm's, only sends "Timed Out" or "Request failed".
 */
export function withFunction(functionName: string, error: unknown): unknown {
  if (!DRPCExecutionException.is(error)) return error;
  const reasons: Readonly<Record<string, Text>> = {
    SERVER_TIMEOUT: {
      en: `No topology responded to the call to ${functionName} within drpc.request.timeout.secs.`,
      zh: `在 drpc.request.timeout.secs 内没有 topology 响应对 ${functionName} 的调用`,
    },
    FAILED_REQUEST: {
      en: `A bolt failed the call to ${functionName}, or its tuples timed out.`,
      zh: `某个 bolt 将对 ${functionName} 的调用标记为失败，或其 tuple 已超时`,
    },
  };
  const { type = "", msg } = error.value;
  // A longer message names the cause itself.
  const hasCause = type === "FAILED_REQUEST" && msg !== "Request failed";
  const why = (hasCause ? undefined : reasons[type]) ?? {
    en: `This is the reason that the DRPC server or the topology gave for failing the call to ${functionName}.`,
    zh: `这是 DRPC 服务器或 topology 给出的 ${functionName} 调用失败的原因`,
  };
  return DRPCExecutionException.error(error.value, { what: { en: msg, zh: chineseMessages.get(msg) ?? msg }, why });
}

const chineseMessages: ReadonlyMap<string, string> = new Map([
  ["Timed Out", "调用超时（Timed Out）"],
  ["Request failed", "调用失败（Request failed）"],
]);

export const drpcTimeoutError = defineError({
  code: "SL-DRPC-DEADLINE",
  meaning: {
    en: "A DRPC call did not complete within the client's timeout.",
    zh: "DRPC 调用超过了客户端设置的超时时间。",
  },
  hint: suggest(
    {
      en: "run `{0}` to see which functions are available; if the function is just slow, increase --timeout or timeoutMs",
      zh: "运行 `{0}` 查看可用的函数；如果只是函数较慢，请调大 --timeout 或 timeoutMs",
    },
    "storm-lab status",
  ),
  exitCode: exitCodes.deadline,
  describe: (functionName: string, timeoutMs: number, cause: unknown) => ({
    what: {
      en: `the call to "${functionName}" timed out after ${timeoutMs} ms`,
      zh: `对“${functionName}”的调用在 ${timeoutMs} ms 内未得到响应`,
    },
    why: {
      en: "the cause is unknown; make the same call with `storm-lab drpc call` to diagnose it",
      zh: "原因未知；可用 `storm-lab drpc call` 发起同样的调用进行诊断",
    },
    cause,
  }),
});

interface CallSize {
  readonly argumentBytes: number;
  /** The rest of the message, including the function's name. */
  readonly overheadBytes: number;
  readonly limitBytes: number;
  /** False means that `limitBytes` is Storm's default, because the server does not report its limit. */
  readonly isLimitKnown: boolean;
}

export const callTooLargeError = defineError({
  code: "SL-DRPC-TOO-LARGE",
  meaning: {
    en: "The argument of a DRPC call is larger than the server accepts.",
    zh: "DRPC 调用的参数超过了服务器的上限。",
  },
  hint: {
    en: "Send a smaller argument, or increase drpc.max_buffer_size on the DRPC servers.",
    zh: "改用更小的参数，或在 DRPC 服务器的配置里调大 drpc.max_buffer_size。",
  },
  exitCode: exitCodes.usage,
  describe: (name: string, { argumentBytes, overheadBytes, limitBytes, isLimitKnown }: CallSize) =>
    isLimitKnown
      ? {
          what: {
            en: `the argument to "${name}" is too large: ${argumentBytes} bytes, but drpc.max_buffer_size is ${limitBytes}`,
            zh: `“${name}”的参数太大：有 ${argumentBytes} 字节，而 drpc.max_buffer_size 是 ${limitBytes}`,
          },
          why: {
            en: `the limit applies to the whole call, which leaves ${limitBytes - overheadBytes} bytes for the argument`,
            zh: `这个上限针对整个调用，留给参数的只有 ${limitBytes - overheadBytes} 字节`,
          },
        }
      : {
          what: {
            en: `the DRPC server closed the connection when "${name}" was called with an argument of ${argumentBytes} bytes`,
            zh: `用 ${argumentBytes} 字节的参数调用“${name}”时，DRPC 服务器关闭了连接`,
          },
          why: {
            en: `the call probably exceeds drpc.max_buffer_size, which is ${limitBytes} by default; this server does not report its limit`,
            zh: `这次调用很可能超过了 drpc.max_buffer_size（默认是 ${limitBytes}）；这台服务器不报告它的上限`,
          },
        },
});
