/** The codes of this module's errors. The codes for a server's own answers are in wire/thrift. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const rpcErrorCodes = {
  "SL-RPC-LISTEN": {
    meaning: "A daemon could not listen on the port of its Thrift service.",
    hint: "End the process that has the port (`ss -ltnp` names it, or `netstat -ano` on Windows), or set another port in storm.yaml.",
    zh: {
      meaning: "守护进程无法在它的 Thrift 端口上监听。",
      hint: "结束占用端口的进程（ss -ltnp 会列出它，Windows 上用 netstat -ano），或在 storm.yaml 里换一个端口。",
    },
  },
  "SL-RPC-UNREACHABLE": {
    meaning: "A daemon's Thrift port cannot be reached: nothing listens there, or nothing answers.",
    hint: "Check host and port, and that the daemon runs: `storm-lab status` shows it.",
    zh: {
      meaning: "连不上守护进程的 Thrift 端口：那里没有程序监听，或没有应答。",
      hint: "检查主机和端口，并用 storm-lab status 看守护进程是否在运行。",
    },
  },
  "SL-RPC-LOST": {
    meaning: "A connection ended before a call on it was answered; the call may have been done or not.",
    hint: "Check whether the call took effect before you repeat it. The daemon's log says why the connection ended.",
    zh: {
      meaning: "收到应答之前连接断开了；调用可能已经执行，也可能没有。",
      hint: "不能重复执行的操作，先看结果再重试；守护进程的日志里有它退出的原因。",
    },
  },
  "SL-RPC-DEADLINE": {
    meaning: "A call was not answered in time; it may still be done.",
    hint: "See whether the daemon is overloaded or cut off, or allow more time.",
    zh: { meaning: "调用超时，但它仍可能被执行。", hint: "看守护进程是否过载或断网，或调大超时时间。" },
  },
  "SL-RPC-ABORTED": {
    meaning: "The caller cancelled a call before it was answered.",
    hint: "Nothing is wrong; make the call again if it is wanted after all.",
    zh: { meaning: "调用方在收到应答之前取消了调用。", hint: "没有出错；还需要的话就再调用一次。" },
  },
  "SL-RPC-BUSY": {
    meaning: "Too many calls wait for their answers on one connection.",
    hint: "Wait for some answers first, or spread the calls over several connections.",
    zh: { meaning: "一个连接上等待应答的调用太多了。", hint: "先等一部分调用返回，或把调用分到多个连接上。" },
  },
} as const satisfies ErrorCodes;
