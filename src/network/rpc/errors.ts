/** The errors of calls that got no answer. Where it is known, the error says whether the call may have been done. */
import { type ErrorParts, exitCodes, getErrorMessage, StormLabError } from "../../platform/base/index.ts";
import { rpcErrorCodes } from "./error-codes.ts";

export function listenFault(service: string, where: string, cause: unknown): StormLabError {
  return rpcError("SL-RPC-LISTEN", `${service} cannot listen on ${where}: ${getErrorMessage(cause)}.`, {
    why: "Another process uses the port, or this user may not use it.",
    exitCode: exitCodes.preflight,
    cause,
  });
}

export function unreachableError(service: string, where: string, cause: unknown): StormLabError {
  return rpcError("SL-RPC-UNREACHABLE", `${service} at ${where} cannot be reached: ${getErrorMessage(cause)}.`, {
    why: "No daemon listens there, or the network does not reach it.",
    exitCode: exitCodes.noCluster,
    retriable: true,
    cause,
  });
}

/** `method` null: the connection had ended before the call. */
export function connectionLostError(where: string, method: string | null, detail: string): StormLabError {
  const what =
    method === null
      ? `The connection to ${where} is closed: ${detail}.`
      : `The connection to ${where} ended before ${method} was answered: ${detail}.`;
  return rpcError("SL-RPC-LOST", what, {
    why: method === null ? "The daemon ended, or the network broke." : "The daemon may have done the call, or not.",
    exitCode: exitCodes.noCluster,
    retriable: true,
  });
}

export function deadlineError(where: string, method: string, timeoutMs: number): StormLabError {
  return rpcError("SL-RPC-DEADLINE", `${method} at ${where} was not answered within ${timeoutMs} ms.`, {
    why: "The daemon is overloaded, hangs or cannot be reached. It may still do the call.",
    exitCode: exitCodes.deadline,
    retriable: true,
  });
}

export function abortedError(where: string, what: string, reason: unknown): StormLabError {
  return rpcError("SL-RPC-ABORTED", `${what} at ${where} was cancelled.`, {
    why: `The caller has cancelled the call (${getErrorMessage(reason)}).`,
    exitCode: exitCodes.interrupted,
    cause: reason,
  });
}

export function busyError(where: string, method: string, detail: string): StormLabError {
  return rpcError("SL-RPC-BUSY", `${method} at ${where} was not sent: ${detail} already.`, {
    why: "One connection cannot have more at once.",
    retriable: true,
  });
}

function rpcError(
  code: keyof typeof rpcErrorCodes,
  what: string,
  parts: Omit<ErrorParts, "code" | "what" | "hint">,
): StormLabError {
  return new StormLabError({ code, what, hint: rpcErrorCodes[code].hint, ...parts });
}
