/** Serves GET requests for a few paths, on a dedicated port or on a daemon's existing port. */

import { getErrorMessage } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { errorResponse, type HttpHandler, type HttpResponse } from "./connection.ts";
import { type HttpServerOptions, serveHttp } from "./server.ts";

/** The handlers by path, without the query string. */
export type HttpPages = Readonly<Record<string, () => Promise<HttpResponse>>>;

const connectionsMax = 100;

/** Throws SL-HTTP-LISTEN. */
export function servePages(
  runtime: Runtime,
  options: Pick<HttpServerOptions, "name" | "portKey" | "host" | "port" | "names">,
  pages: HttpPages,
): Promise<AsyncDisposable> {
  return serveHttp(runtime, {
    ...options,
    service: "metrics",
    bodyBytesMax: 0,
    connectionsMax,
    handler: createPagesHandler(runtime, pages),
  });
}

export function createPagesHandler({ log }: Pick<Runtime, "log">, answers: HttpPages): HttpHandler {
  const paths = new Map(Object.entries(answers));
  return ({ method, target }, answer) => {
    const page = paths.get(target.split("?")[0] ?? "");
    if (page === undefined) answer(errorResponse(404, `there is ${[...paths.keys()].join(", ")}`, "Not found"));
    else if (method !== "GET")
      answer({
        ...errorResponse(405, `${method} is not allowed; use GET`, "Method not allowed"),
        headers: { Allow: "GET" },
      });
    else
      page().then(answer, (error: unknown) => {
        log.error(`GET ${target} failed: ${getErrorMessage(error)}`);
        answer(errorResponse(500, getErrorMessage(error), "Internal Error"));
      });
    return null;
  };
}
