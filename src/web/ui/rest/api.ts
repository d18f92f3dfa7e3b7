/** Dispatches REST API requests to their routes. */

import { errorResponse, type HttpResponse } from "../../../network/http/index.ts";
import { getErrorMessage, isStormLabError, writeJson } from "../../../platform/base/index.ts";
import type { HttpRequest } from "../../../platform/wire/http/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { findSchemaError } from "../../../storm/client/ui-api/index.ts";
import { actionRoutes, BadPathError } from "./action-routes.ts";
import type { ApiContext } from "./api-context.ts";
import { toFailureResponse, wantsFailures } from "./failures.ts";
import { openApiDocument } from "./openapi.ts";
import { ownRoutes } from "./own-routes.ts";
import { readRoutes } from "./read-routes.ts";
import { getWindow, matchPath, queryShapes, type Route } from "./route.ts";
import { SharedResponses } from "./shared-responses.ts";

export const routes: readonly Route[] = [...readRoutes, ...actionRoutes, ...ownRoutes];

export const apiRoot = "/api/v1/";

export interface ApiRequest {
  readonly request: HttpRequest;
  /** The decoded parts after `/api/v1/`. */
  readonly parts: readonly string[];
  readonly query: ReadonlyMap<string, string>;
}

export class Api {
  readonly #world: ApiContext;
  readonly #responses: SharedResponses;
  readonly #openApi = JSON.stringify(openApiDocument(routes));

  constructor(runtime: Runtime, world: ApiContext) {
    this.#world = world;
    this.#responses = new SharedResponses(runtime);
  }

  /** Handles a request. Never rejects, because errors become responses. */
  handle(apiRequest: ApiRequest): Promise<HttpResponse> {
    const { request, parts } = apiRequest;
    if (request.method !== "GET") return this.#dispatch(apiRequest);
    if (parts.join("/") === "openapi.json") return Promise.resolve(toJsonResponse(this.#openApi));
    const key = `${wantsFailures(request)} ${request.target}`;
    const prefersAsync = request.headers.get("prefer") === "respond-async";
    return this.#responses.get(key, prefersAsync, () => this.#dispatch(apiRequest));
  }

  async #dispatch({ request, parts, query }: ApiRequest): Promise<HttpResponse> {
    const { method, body } = request;
    const found = routeFor(method, parts);
    if (Array.isArray(found))
      return found.length > 0
        ? createNotAllowedResponse(found)
        : errorResponse(404, `no such endpoint: ${apiRoot}${parts.join("/")}`, "Not found");
    const { route, params } = found;
    const fault = validateQuery(route, query);
    if (fault !== null) return errorResponse(400, fault);
    try {
      const read = parseBody(route, body);
      const sys = query.get("sys")?.toLowerCase() === "true";
      const answer = await route.run(this.#world, { params, window: getWindow(query), sys, query, body: read });
      return toJsonResponse(writeJson(answer));
    } catch (error) {
      if (error instanceof BadPathError) return errorResponse(400, error.message);
      return toErrorResponse(request, error);
    }
  }
}

interface FoundRoute {
  readonly route: Route;
  readonly params: Readonly<Record<string, string>>;
}

/**
 * Returns the matching route or, if there is none, the HTTP methods that the path supports. An empty list means that
 * there is no such path. A literal segment takes precedence over a parameter: in topology/summary, `summary` is not a
 * topology.
 */
export function routeFor(method: string, parts: readonly string[]): FoundRoute | string[] {
  const known = routes.flatMap((route) => {
    const params = matchPath(route.path, parts);
    return params === null ? [] : [{ route, params }];
  });
  const [found] = known
    .filter(({ route }) => route.method === method)
    .sort((a, b) => countParams(a.route) - countParams(b.route));
  return found ?? known.map(({ route }) => route.method);
}

function toJsonResponse(body: string): HttpResponse {
  return { status: 200, contentType: "application/json;charset=utf-8", body };
}

function countParams({ path }: Route): number {
  return path.split("{").length;
}

function validateQuery({ queryNames }: Route, query: ReadonlyMap<string, string>): string | null {
  if (query.has("callback")) return "JSONP is not supported: it would let any web page read the response";
  for (const name of queryNames) {
    const fault = query.has(name) ? findSchemaError(queryShapes[name], query.get(name), name) : null;
    if (fault !== null && query.get(name) !== "") return fault;
  }
  return null;
}

/** Parses and validates a request's body. Throws BadPathError. */
function parseBody({ body: shape }: Route, bytes: Uint8Array): unknown {
  if (shape === null) return undefined;
  let value: unknown;
  try {
    value = bytes.length === 0 ? undefined : JSON.parse(Buffer.from(bytes).toString("utf8"));
  } catch (error) {
    throw new BadPathError(`the request body is not valid JSON: ${getErrorMessage(error)}`);
  }
  const fault = findSchemaError(shape, value, "the body");
  if (fault !== null) throw new BadPathError(fault);
  // Pass on zod's copy, which contains only validated fields.
  return shape.parse(value);
}

/** Returns status 500 for everything that nimbus refuses, like Storm. */
function toErrorResponse(request: HttpRequest, thrown: unknown): HttpResponse {
  const error = "500 Server Error";
  return isStormLabError(thrown)
    ? toFailureResponse(request, thrown, 500, error)
    : errorResponse(500, getErrorMessage(thrown), error);
}

function createNotAllowedResponse(methods: readonly string[]): HttpResponse {
  const allowed = [...new Set(methods)].join(", ");
  return {
    ...errorResponse(405, `the method is not allowed; use ${allowed}`, "Method not allowed"),
    headers: { Allow: allowed },
  };
}
