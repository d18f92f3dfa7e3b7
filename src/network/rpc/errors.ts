/** The errors of calls that got no answer. Where it is known, the error says whether the call may have been done. */

import { type ErrorParts, exitCodes, getErrorMessage, StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { rpcErrorCodes } from "./error-codes.ts";

export function listenFault(service: string, where: string, cause: unknown): StormLabError {
  return rpcError(
    "SL-RPC-LISTEN",
    {
      en: `${service} cannot listen on ${where}: ${getErrorMessage(cause)}.`,
      zh: `${service} 无法在 ${where} 上监听：${getErrorMessage(cause)}`,
    },
    {
      why: {
        en: "Another process uses the port, or this user may not use it.",
        zh: "端口被另一个进程占用，或者当前用户无权使用它",
      },
      exitCode: exitCodes.preflight,
      cause,
    },
  );
}

export function unreachableError(service: string, where: string, cause: unknown): StormLabError {
  return rpcError(
    "SL-RPC-UNREACHABLE",
    {
      en: `${service} at ${where} cannot be reached: ${getErrorMessage(cause)}.`,
      zh: `无法连接 ${where} 上的 ${service}：${getErrorMessage(cause)}`,
    },
    {
      why: {
        en: "No daemon listens there, or the network does not reach it.",
        zh: "那里没有守护进程在监听，或者网络不通",
      },
      exitCode: exitCodes.noCluster,
      retriable: true,
      cause,
    },
  );
}

/** `method` null: the connection had ended before the call. */
export function connectionLostError(where: string, method: string | null, detail: string): StormLabError {
  const what =
    method === null
      ? { en: `The connection to ${where} is closed: ${detail}.`, zh: `到 ${where} 的连接已关闭：${detail}` }
      : {
          en: `The connection to ${where} ended before ${method} was answered: ${detail}.`,
          zh: `${method} 还没有得到回答，到 ${where} 的连接就断了：${detail}`,
        };
  return rpcError("SL-RPC-LOST", what, {
    why:
      method === null
        ? { en: "The daemon ended, or the network broke.", zh: "守护进程结束了，或者网络断了" }
        : { en: "The daemon may have done the call, or not.", zh: "守护进程可能执行了这次调用，也可能没有" },
    exitCode: exitCodes.noCluster,
    retriable: true,
  });
}

export function deadlineError(where: string, method: string, timeoutMs: number): StormLabError {
  return rpcError(
    "SL-RPC-DEADLINE",
    {
      en: `${method} at ${where} was not answered within ${timeoutMs} ms.`,
      zh: `${where} 上的 ${method} 在 ${timeoutMs} ms 内没有得到回答`,
    },
    {
      why: {
        en: "The daemon is overloaded, hangs or cannot be reached. It may still do the call.",
        zh: "守护进程过载、卡住或连不上。它仍有可能执行这次调用",
      },
      exitCode: exitCodes.deadline,
      retriable: true,
    },
  );
}

export function abortedError(where: string, what: Text, reason: unknown): StormLabError {
  return rpcError(
    "SL-RPC-ABORTED",
    { en: `${what.en} at ${where} was cancelled.`, zh: `${where} 上的 ${what.zh} 被取消了` },
    {
      why: {
        en: `The caller has cancelled the call (${getErrorMessage(reason)}).`,
        zh: `调用方取消了这次调用（${getErrorMessage(reason)}）`,
      },
      exitCode: exitCodes.interrupted,
      cause: reason,
    },
  );
}

export function busyError(where: string, method: string, detail: Text): StormLabError {
  return rpcError(
    "SL-RPC-BUSY",
    {
      en: `${method} at ${where} was not sent: ${detail.en} already.`,
      zh: `没有向 ${where} 发送 ${method}：已经有 ${detail.zh}`,
    },
    {
      why: { en: "One connection cannot have more at once.", zh: "一个连接不能同时容纳更多" },
      retriable: true,
    },
  );
}

function rpcError(
  code: keyof typeof rpcErrorCodes,
  what: Text,
  parts: Omit<ErrorParts, "code" | "what" | "hint">,
): StormLabError {
  const { hint, zh } = rpcErrorCodes[code];
  return new StormLabError({ code, what, hint: { en: hint, zh: zh.hint }, ...parts });
}
