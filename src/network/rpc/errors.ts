/** The errors of calls that got no response. Where known, the error says whether the call may have been executed. */

import { defineError, exitCodes, getErrorMessage, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { checkAddressHint, describeListenFailure, isPortTaken } from "../../runtime/index.ts";

export const listenFault = defineError({
  code: "SL-RPC-LISTEN",
  meaning: {
    en: "A daemon could not listen on its Thrift port.",
    zh: "守护进程无法监听其 Thrift 端口。",
  },
  hint: {
    en: `Stop the process that is using the port (find it with \`ss -ltnp\`, or \`netstat -ano\` on Windows), or set a \
different port in storm.yaml.`,
    zh: "请停止占用端口的进程（可用 `ss -ltnp` 查找，Windows 上用 `netstat -ano`），或在 storm.yaml 中改用其他端口。",
  },
  exitCode: exitCodes.preflight,
  describe: (service: string, where: string, cause: unknown) => ({
    what: {
      en: `${service} cannot listen on ${where}: ${getErrorMessage(cause)}.`,
      zh: `${service} 无法在 ${where} 上监听：${getErrorMessage(cause)}`,
    },
    why: describeListenFailure(cause),
    ...(!isPortTaken(cause) && { hint: checkAddressHint }),
    cause,
  }),
});

export const unreachableError = defineError({
  code: "SL-RPC-UNREACHABLE",
  meaning: {
    en: "A daemon's Thrift port is unreachable: nothing is listening on it, or there is no response.",
    zh: "无法连接守护进程的 Thrift 端口：该端口上没有程序监听，或没有响应。",
  },
  hint: suggest(
    {
      en: "Check the host and port, and run `{0}` to check that the daemon is running.",
      zh: "请检查主机和端口，并运行 `{0}` 确认守护进程正在运行。",
    },
    "storm-lab status",
  ),
  exitCode: exitCodes.noCluster,
  retriable: true,
  describe: (service: string, where: string, cause: unknown) => ({
    what: {
      en: `Cannot connect to ${service} at ${where}: ${getErrorMessage(cause)}.`,
      zh: `无法连接 ${where} 上的 ${service}：${getErrorMessage(cause)}`,
    },
    why: {
      en: "No daemon is listening at that address, or the address is unreachable.",
      zh: "该地址上没有守护进程在监听，或网络不通",
    },
    cause,
  }),
});

/** A null `method` means that the connection had closed before the call. */
export const connectionLostError = defineError({
  code: "SL-RPC-LOST",
  meaning: {
    en: "A connection closed before a call received its response; the call may or may not have been executed.",
    zh: "收到应答之前连接断开了；调用可能已经执行，也可能没有。",
  },
  hint: {
    en: "Check whether the call took effect before you retry it. The daemon's log shows why the connection closed.",
    zh: "重试之前，请先确认调用是否已生效。连接断开的原因见守护进程的日志。",
  },
  exitCode: exitCodes.noCluster,
  retriable: true,
  describe: (where: string, method: string | null, detail: string) => {
    const what =
      method === null
        ? { en: `The connection to ${where} is closed: ${detail}.`, zh: `到 ${where} 的连接已关闭：${detail}` }
        : {
            en: `The connection to ${where} closed before ${method} returned: ${detail}.`,
            zh: `${method} 尚未收到响应，与 ${where} 的连接已断开：${detail}`,
          };
    return {
      what,
      why:
        method === null
          ? { en: "The daemon exited, or the network failed.", zh: "守护进程已退出，或网络中断" }
          : { en: "The daemon may or may not have executed the call.", zh: "守护进程可能执行了这次调用，也可能没有" },
    };
  },
});

export const deadlineError = defineError({
  code: "SL-RPC-DEADLINE",
  meaning: { en: "A call timed out; it may still be executed.", zh: "调用超时，但它仍可能被执行。" },
  hint: {
    en: "Check whether the daemon is overloaded or unreachable, or increase the timeout.",
    zh: "请检查守护进程是否过载或网络不通，或调大超时时间。",
  },
  exitCode: exitCodes.deadline,
  retriable: true,
  describe: (where: string, method: string, timeoutMs: number) => ({
    what: {
      en: `The call to ${method} at ${where} timed out after ${timeoutMs} ms.`,
      zh: `对 ${where} 的 ${method} 调用在 ${timeoutMs} ms 内未收到响应`,
    },
    why: {
      en: "The daemon is overloaded, hung or unreachable. It may still execute the call.",
      zh: "守护进程过载、卡住或无法连接。该调用仍有可能被执行",
    },
  }),
});

export const abortedError = defineError({
  code: "SL-RPC-ABORTED",
  meaning: { en: "The caller cancelled a call before the response arrived.", zh: "调用方在收到应答之前取消了调用。" },
  hint: {
    en: "No action is needed. Retry the call if you still need it.",
    zh: "无需处理；如有需要，请重新调用。",
  },
  exitCode: exitCodes.interrupted,
  describe: (where: string, what: Text, reason: unknown) => ({
    what: { en: `${what.en} at ${where} was cancelled.`, zh: `${where} 上的 ${what.zh} 被取消了` },
    why: {
      en: `The caller cancelled the call (${getErrorMessage(reason)}).`,
      zh: `调用方取消了这次调用（${getErrorMessage(reason)}）`,
    },
    cause: reason,
  }),
});

export const busyError = defineError({
  code: "SL-RPC-BUSY",
  meaning: { en: "Too many calls are pending on one connection.", zh: "一个连接上等待应答的调用太多了。" },
  hint: {
    en: "Wait for some responses first, or spread the calls over several connections.",
    zh: "先等一部分调用返回，或把调用分到多个连接上。",
  },
  retriable: true,
  describe: (where: string, method: string, detail: Text) => ({
    what: {
      en: `The call to ${method} at ${where} was not sent: ${detail.en}.`,
      zh: `没有向 ${where} 发送 ${method}：已经有 ${detail.zh}`,
    },
    why: { en: "The per-connection limit has been reached.", zh: "已达到单个连接的上限" },
  }),
});
