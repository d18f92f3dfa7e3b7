/**
 * Serves DRPC calls over HTTP like Storm: `GET /drpc/FUNCTION/ARGUMENTS`, `GET /drpc/FUNCTION`, and `POST
 * /drpc/FUNCTION` with the arguments as body. Source: Storm 2.8, DRPCResource and DRPCExceptionMapper.
 */
import { errorResponse, type HttpHandler, type HttpResponse } from "../../network/http/index.ts";
import type { HttpRequest } from "../../platform/wire/http/index.ts";
import type { DRPC } from "./drpc.ts";
import type { Failure } from "./failures.ts";

/** `metrics` serves `/metrics` on the same port. */
export function createHttpHandler(drpc: DRPC, metrics: HttpHandler): HttpHandler {
  return (request, respond) => {
    if (request.target.split("?")[0] === "/metrics") return metrics(request, respond);
    const call = parseCall(request);
    if ("status" in call) {
      respond(call);
      return noop;
    }
    const outcome = {
      onResult: (body: string) => respond({ status: 200, contentType: "text/plain;charset=utf-8", body }),
      onFailure: (failure: Failure) => respond(toFailureResponse(failure)),
    };
    const [traceparent] =
      /^00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$/.exec(request.headers.get("traceparent") ?? "") ?? [];
    const waiting = drpc.execute(call.functionName, call.args, outcome, traceparent);
    return () => {
      if (waiting !== null) drpc.cancel(waiting);
    };
  };
}

interface Call {
  readonly functionName: string;
  readonly args: string;
}

function parseCall({ method, target, body }: HttpRequest): Call | HttpResponse {
  const [path = ""] = target.split("?");
  const parts = path.replace(/\/$/, "").split("/").map(decodePart);
  const [root, drpc, functionName, args] = parts;
  if (parts.includes(null)) return errorResponse(400, "the path is not percent-encoded UTF-8");
  if (root !== "" || drpc !== "drpc" || !functionName || parts.length > 4)
    return errorResponse(
      404,
      "use GET /drpc/FUNCTION/ARGUMENTS or POST /drpc/FUNCTION; encode a / in the arguments as %2F",
      "Not found",
    );
  if (method === "GET") return { functionName, args: args ?? "" };
  if (method === "POST" && args === undefined) return { functionName, args: Buffer.from(body).toString("utf8") };
  const allowed = args === undefined ? "GET, POST" : "GET";
  return {
    ...errorResponse(405, `${method} is not allowed; use ${allowed}`, "Method not allowed"),
    headers: { Allow: allowed },
  };
}

function decodePart(part: string): string | null {
  try {
    return decodeURIComponent(part);
  } catch {
    return null;
  }
}

function toFailureResponse({ value: { msg, type } }: Failure): HttpResponse {
  return errorResponse(statuses[type ?? "INTERNAL_ERROR"], msg, type ?? "Internal Error");
}

const statuses = { INTERNAL_ERROR: 500, SERVER_SHUTDOWN: 503, SERVER_TIMEOUT: 504, FAILED_REQUEST: 400 } as const;
const noop = (): void => {};
