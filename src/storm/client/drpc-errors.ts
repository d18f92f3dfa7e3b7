/** Says for each DRPC server why it did not answer. */
import { exitCodes, getErrorMessage, StormLabError, suggest } from "../../platform/base/index.ts";
import { DRPCExecutionException } from "../../platform/wire/thrift/index.ts";

export interface ServerFailure {
  readonly server: { readonly host: string; readonly port: number };
  readonly error: unknown;
}

export function noDRPCServerError(functionName: string, failures: readonly ServerFailure[]): StormLabError {
  const reasons = new Map(
    failures.map(({ server, error }) => [`${server.host}:${server.port}`, getErrorMessage(error)]),
  );
  return new StormLabError({
    code: "SL-DRPC-NO-SERVER",
    what: `no DRPC server answers the call of "${functionName}" (${[...reasons.keys()].join(", ")})`,
    why: [...reasons.values()].join("; "),
    hint: suggest(
      "{0}   starts a stopped one; {1}   adds one; {2}   needs no cluster",
      "storm-lab start",
      "storm-lab scale drpc=1",
      "storm-lab drpc --standalone",
    ),
    exitCode: exitCodes.noCluster,
    retriable: true,
    cause: failures.at(-1)?.error,
  });
}

export function noDRPCServersConfiguredError(): StormLabError {
  return new StormLabError({
    code: "SL-DRPC-NO-SERVER",
    what: "the address of the DRPC server is missing",
    why: "the configuration has no drpc.servers",
    hint: "name one: --server HOST:3772, or drpc.servers in storm.yaml",
    exitCode: exitCodes.usage,
  });
}

/** A server says only "Timed Out" or "Request failed", as Storm's does. So the reason names the function. */
export function withFunction(functionName: string, error: unknown): unknown {
  if (!DRPCExecutionException.is(error)) return error;
  const reasons: Readonly<Record<string, string>> = {
    SERVER_TIMEOUT: `No topology answered the call of ${functionName} within drpc.request.timeout.secs.`,
    FAILED_REQUEST: `A bolt failed the call of ${functionName}, or its tuples timed out.`,
  };
  const why = reasons[error.value.type ?? ""] ?? `The DRPC server refused the call of ${functionName}.`;
  return DRPCExecutionException.error(error.value, { why });
}

export function drpcTimeoutError(functionName: string, timeoutMs: number, cause: unknown): StormLabError {
  return new StormLabError({
    code: "SL-DRPC-DEADLINE",
    what: `the call of "${functionName}" was not answered within ${timeoutMs} ms`,
    why: "no topology answers this function, or it needs more time",
    hint: suggest(
      "check the function's name; {0}   shows whether its topology runs; if so, raise --timeout or timeoutMs",
      "storm-lab list",
    ),
    exitCode: exitCodes.deadline,
    cause,
  });
}
