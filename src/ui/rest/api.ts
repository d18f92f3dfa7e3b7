/** The REST API. It turns a request into its answer. */
import { isStormLabError, messageOf, writeJson } from "../../base/index.ts";
import { findSchemaError } from "../../client/ui-api/index.ts";
import { faultAnswer, type HttpAnswer } from "../../http/index.ts";
import type { HttpRequest } from "../../wire/http/index.ts";
import { actionRoutes, BadPath } from "./action-routes.ts";
import type { ApiWorld } from "./api-world.ts";
import { openApiDocument } from "./openapi.ts";
import { ownRoutes } from "./own-routes.ts";
import { readRoutes } from "./read-routes.ts";
import { pathParams, queryShapes, type Route, windowOf } from "./route.ts";

export const routes: readonly Route[] = [...readRoutes, ...actionRoutes, ...ownRoutes];

export const apiRoot = "/api/v1/";

export interface Asked {
  readonly request: HttpRequest;
  /** The decoded parts after `/api/v1/`. */
  readonly parts: readonly string[];
  readonly query: ReadonlyMap<string, string>;
}

export class Api {
  readonly #world: ApiWorld;
  /** Requests that are being answered, by path and query. Equal requests get the same answer. */
  readonly #asking = new Map<string, Promise<HttpAnswer>>();
  readonly #openApi = JSON.stringify(openApiDocument(routes));

  constructor(world: ApiWorld) {
    this.#world = world;
  }

  /** Never rejects. */
  answer(asked: Asked): Promise<HttpAnswer> {
    const { request, parts } = asked;
    if (request.method !== "GET") return this.#found(asked);
    if (parts.join("/") === "openapi.json") return Promise.resolve(jsonAnswer(this.#openApi));
    const before = this.#asking.get(request.target);
    if (before !== undefined) return before;
    const answer = this.#found(asked).finally(() => this.#asking.delete(request.target));
    this.#asking.set(request.target, answer);
    return answer;
  }

  async #found({ request: { method, body }, parts, query }: Asked): Promise<HttpAnswer> {
    const found = routeFor(method, parts);
    if (Array.isArray(found))
      return found.length > 0
        ? notAllowed(found)
        : faultAnswer(404, `there is no ${apiRoot}${parts.join("/")}`, "Not found");
    const { route, params } = found;
    const fault = queryFault(route, query);
    if (fault !== null) return faultAnswer(400, fault);
    try {
      const read = bodyOf(route, body);
      const sys = query.get("sys")?.toLowerCase() === "true";
      const answer = await route.run(this.#world, { params, window: windowOf(query), sys, query, body: read });
      return jsonAnswer(writeJson(answer));
    } catch (error) {
      if (error instanceof BadPath) return faultAnswer(400, error.message);
      return failureAnswer(error);
    }
  }
}

interface FoundRoute {
  readonly route: Route;
  readonly params: Readonly<Record<string, string>>;
}

/**
 * Returns the route, or the methods that this path permits. An empty list means that there is no such path. A fixed word wins over a
 * parameter: in topology/summary, `summary` is not a topology.
 */
export function routeFor(method: string, parts: readonly string[]): FoundRoute | string[] {
  const known = routes.flatMap((route) => {
    const params = pathParams(route.path, parts);
    return params === null ? [] : [{ route, params }];
  });
  const [found] = known
    .filter(({ route }) => route.method === method)
    .sort((a, b) => braces(a.route) - braces(b.route));
  return found ?? known.map(({ route }) => route.method);
}

function jsonAnswer(body: string): HttpAnswer {
  return { status: 200, contentType: "application/json;charset=utf-8", body };
}

function braces({ path }: Route): number {
  return path.split("{").length;
}

function queryFault({ asks }: Route, query: ReadonlyMap<string, string>): string | null {
  if (query.has("callback")) return "JSONP is not answered: it gives what is asked to any page";
  for (const name of asks) {
    const fault = query.has(name) ? findSchemaError(queryShapes[name], query.get(name), name) : null;
    if (fault !== null && query.get(name) !== "") return fault;
  }
  return null;
}

/** Throws BadPath. */
function bodyOf({ body: shape }: Route, bytes: Uint8Array): unknown {
  if (shape === null) return undefined;
  let value: unknown;
  try {
    value = bytes.length === 0 ? undefined : JSON.parse(Buffer.from(bytes).toString("utf8"));
  } catch (error) {
    throw new BadPath(`the body is no JSON: ${messageOf(error)}`);
  }
  const fault = findSchemaError(shape, value, "the body");
  if (fault !== null) throw new BadPath(fault);
  // The handler gets zod's copy, which holds only what was checked.
  return shape.parse(value);
}

/** Returns status 500 for everything that nimbus refuses, like Storm. */
function failureAnswer(error: unknown): HttpAnswer {
  const message = isStormLabError(error)
    ? `${error.message}\n${error.why}\n${error.hint} (${error.code})`
    : messageOf(error);
  return faultAnswer(500, message, "500 Server Error");
}

function notAllowed(methods: readonly string[]): HttpAnswer {
  const allowed = [...new Set(methods)].join(", ");
  return { ...faultAnswer(405, `it is asked by ${allowed}`, "Method not allowed"), headers: { Allow: allowed } };
}
