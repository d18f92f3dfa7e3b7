/** The errors of calls that got no response. Where known, the error says whether the call may have been executed. */

import { defineError, exitCodes, getErrorMessage, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { checkAddressHint, describeListenFailure, isPortTaken } from "../../runtime/index.ts";

export const listenFault = defineError({
  code: "SL-RPC-LISTEN",
  meaning: {
    en: "A daemon could not listen on the port of its Thrift service.",
    zh: "守护进程无法在它的 Thrift 端口上监听。",
  },
  hint: {
    en: "Stop the process that has the port (`ss -ltnp` names it, or `netstat -ano` on Windows), or set another port in storm.yaml.",
    zh: "结束占用端口的进程（ss -ltnp 会列出它，Windows 上用 netstat -ano），或在 storm.yaml 里换一个端口。",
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
    en: "A daemon's Thrift port cannot be reached: nothing listens there, or nothing answers.",
    zh: "连不上守护进程的 Thrift 端口：那里没有程序监听，或没有应答。",
  },
  hint: suggest(
    {
      en: "Check host and port, and that the daemon runs: `{0}` shows it.",
      zh: "检查主机和端口，并用 {0} 看守护进程是否在运行。",
    },
    "storm-lab status",
  ),
  exitCode: exitCodes.noCluster,
  retriable: true,
  describe: (service: string, where: string, cause: unknown) => ({
    what: {
      en: `${service} at ${where} cannot be reached: ${getErrorMessage(cause)}.`,
      zh: `无法连接 ${where} 上的 ${service}：${getErrorMessage(cause)}`,
    },
    why: {
      en: "No daemon listens there, or the network does not reach it.",
      zh: "那里没有守护进程在监听，或者网络不通",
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
    en: "Check whether the call took effect before you repeat it. The daemon's log says why the connection ended.",
    zh: "不能重复执行的操作，先看结果再重试；守护进程的日志里有它退出的原因。",
  },
  exitCode: exitCodes.noCluster,
  retriable: true,
  describe: (where: string, method: string | null, detail: string) => {
    const what =
      method === null
        ? { en: `The connection to ${where} is closed: ${detail}.`, zh: `到 ${where} 的连接已关闭：${detail}` }
        : {
            en: `The connection to ${where} ended before ${method} was answered: ${detail}.`,
            zh: `${method} 还没有得到回答，到 ${where} 的连接就断了：${detail}`,
          };
    return {
      what,
      why:
        method === null
          ? { en: "The daemon exited, or the network failed.", zh: "守护进程结束了，或者网络断了" }
          : { en: "The daemon may or may not have executed the call.", zh: "守护进程可能执行了这次调用，也可能没有" },
    };
  },
});

export const deadlineError = defineError({
  code: "SL-RPC-DEADLINE",
  meaning: { en: "A call timed out; it may still be executed.", zh: "调用超时，但它仍可能被执行。" },
  hint: {
    en: "See whether the daemon is overloaded or cut off, or allow more time.",
    zh: "看守护进程是否过载或断网，或调大超时时间。",
  },
  exitCode: exitCodes.deadline,
  retriable: true,
  describe: (where: string, method: string, timeoutMs: number) => ({
    what: {
      en: `${method} at ${where} was not answered within ${timeoutMs} ms.`,
      zh: `${where} 上的 ${method} 在 ${timeoutMs} ms 内没有得到回答`,
    },
    why: {
      en: "The daemon is overloaded, hangs or cannot be reached. It may still execute the call.",
      zh: "守护进程过载、卡住或连不上。它仍有可能执行这次调用",
    },
  }),
});

export const abortedError = defineError({
  code: "SL-RPC-ABORTED",
  meaning: { en: "The caller cancelled a call before it was answered.", zh: "调用方在收到应答之前取消了调用。" },
  hint: {
    en: "Nothing is wrong; repeat the call if you still need it.",
    zh: "没有出错；还需要的话就再调用一次。",
  },
  exitCode: exitCodes.interrupted,
  describe: (where: string, what: Text, reason: unknown) => ({
    what: { en: `${what.en} at ${where} was cancelled.`, zh: `${where} 上的 ${what.zh} 被取消了` },
    why: {
      en: `The caller has cancelled the call (${getErrorMessage(reason)}).`,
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
      en: `${method} at ${where} was not sent: ${detail.en} already.`,
      zh: `没有向 ${where} 发送 ${method}：已经有 ${detail.zh}`,
    },
    why: { en: "This is the limit for one connection.", zh: "一个连接不能同时容纳更多" },
  }),
});
