/** These are the problems that an endpoint reports. */
import { exitCodes, getErrorMessage, StormLabError, suggest } from "../../platform/base/index.ts";

export function foreignFrameError(sender: number): StormLabError {
  return new StormLabError({
    code: "SL-TRANSPORT-FOREIGN",
    what: `Worker ${sender} of another topology sends tuples to this worker; they are refused.`,
    why: "That topology used this port before, and its workers do not know the new assignment yet.",
    hint: suggest(
      "Wait a minute. If it goes on, two clusters may share a port. This lists them: {0}",
      "storm-lab clusters",
    ),
  });
}

export function brokenLinkError(peer: number, address: string, cause: unknown): StormLabError {
  return new StormLabError({
    code: "SL-TRANSPORT-LINK",
    what: `The link to worker ${peer} at ${address} cannot send: ${getErrorMessage(cause)}.`,
    why: "The address is wrong, or the messaging library has failed.",
    hint: suggest(
      "If this repeats, kill the workers; their supervisors start them again: {0}",
      "storm-lab fault kill worker",
    ),
    cause,
  });
}

export function zeromqUnavailableError(cause: unknown): StormLabError {
  return new StormLabError({
    code: "SL-ZEROMQ-LOAD",
    what: `ZeroMQ's native part cannot be loaded: ${getErrorMessage(cause)}.`,
    why: "It is not built for this platform, the file is missing, or it needs a newer C library.",
    hint: "Run on Linux with glibc 2.25 or newer (or macOS), or set topology.workers to 1: one worker needs no ZeroMQ.",
    exitCode: exitCodes.unsupported,
    cause,
  });
}
