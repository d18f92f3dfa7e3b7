/**
 * Describes the REST API as an OpenAPI document, generated from the routes and schemas that the daemon itself uses.
 * Source: OpenAPI 3.1.
 */
import * as z from "zod";
import { toJsonSchema } from "../../../storm/client/ui-api/index.ts";
import { stormVersion } from "../../../storm/cluster-state/index.ts";
import { queryShapes, type Route } from "./route.ts";

const failureShape = z.strictObject({ error: z.string(), errorMessage: z.string() });

export function openApiDocument(routes: readonly Route[]): unknown {
  const paths: Record<string, Record<string, unknown>> = {};
  for (const route of routes) {
    const path = `/api/v1/${route.path}`;
    paths[path] = { ...paths[path], [route.method.toLowerCase()]: toOperation(route) };
  }
  return {
    openapi: "3.1.0",
    info: {
      title: "Storm UI REST API",
      description: "The endpoints of Storm's UI daemon, as implemented by storm-lab.",
      version: stormVersion,
    },
    paths,
  };
}

function toOperation({ method, path, summary, queryNames, body, answer }: Route): unknown {
  const params = [...path.matchAll(/\{([^}]+)\}/g)].map(([, name]) => ({
    name,
    in: "path",
    required: true,
    schema: { type: "string" },
  }));
  const query = queryNames.map((name) => ({
    name,
    in: "query",
    required: false,
    schema: toJsonSchema(queryShapes[name]),
  }));
  return {
    operationId: `${method.toLowerCase()} ${path}`.replace(/[^A-Za-z]+/g, "-").replace(/-$/, ""),
    summary,
    parameters: [...params, ...query],
    ...(body === null ? {} : { requestBody: { required: !body.safeParse(undefined).success, content: json(body) } }),
    responses: {
      200: { description: "as asked", content: json(answer) },
      default: { description: "why not", content: json(failureShape) },
    },
  };
}

function json(schema: z.ZodType): unknown {
  return { "application/json": { schema: toJsonSchema(schema) } };
}
