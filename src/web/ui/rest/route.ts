/** Defines a route of the REST API: its path, its parameters and its response. */
import type * as z from "zod";
import { patternString, type ShapeType } from "../../../storm/client/ui-api/index.ts";
import type { ApiContext } from "./api-context.ts";
import { allTime } from "./format.ts";

export interface ApiCall<B> {
  /** The decoded parameters in the path, by name. */
  readonly params: Readonly<Record<string, string>>;
  /** Seconds, or `:all-time`. */
  readonly window: string;
  /** True means that the client also wants system components and streams. */
  readonly sys: boolean;
  readonly query: ReadonlyMap<string, string>;
  readonly body: B;
}

export interface Route<B = unknown> {
  readonly method: "GET" | "POST";
  /** The path below `/api/v1/`. `{name}` is a parameter. */
  readonly path: string;
  readonly summary: string;
  /** The names of the query parameters. */
  readonly queryNames: readonly QueryName[];
  readonly body: z.ZodType<B> | null;
  readonly answer: z.ZodType;
  readonly run: (world: ApiContext, call: ApiCall<B>) => Promise<unknown>;
}

/** The schemas of the query parameters, for both validation and the OpenAPI document. */
export const queryShapes = {
  window: patternString(/^(?::all-time|\d{1,9})$/, "seconds, such as 600, 10800 and 86400, or :all-time"),
  sys: patternString(/^\w{0,8}$/, "true includes system components and streams; any other value, even 1, means false"),
  id: patternString(/^.{1,256}$/, "the id of a supervisor"),
  host: patternString(/^.{1,256}$/, "the host whose supervisors to return"),
  name: patternString(/^.{1,256}$/, "the name of a topology"),
  rows: patternString(/^[1-9]\d{0,2}$/, "the number of rows of each result, from 1 to 999"),
  path: patternString(/^\/.{0,4096}$/, "the absolute path of a node"),
  root: patternString(/^.{1,64}$/, "the root id of a traced tuple, which is returned however old it is"),
} as const;

export type QueryName = keyof typeof queryShapes;

export function get<A extends z.ZodType>(
  path: string,
  summary: string,
  answer: A,
  run: (world: ApiContext, call: ApiCall<null>) => Promise<ShapeType<A>>,
  queryNames: readonly QueryName[] = [],
): Route {
  return { method: "GET", path, summary, queryNames, body: null, answer, run: run as Route["run"] };
}

export function post<A extends z.ZodType, B>(
  path: string,
  summary: string,
  { body, answer }: { readonly body?: z.ZodType<B>; readonly answer: A },
  run: (world: ApiContext, call: ApiCall<B>) => Promise<ShapeType<A>>,
): Route {
  return { method: "POST", path, summary, queryNames: [], body: body ?? null, answer, run: run as Route["run"] };
}

/** Returns the decoded parameters. Returns null if the path does not match. */
export function matchPath(path: string, segments: readonly string[]): Record<string, string> | null {
  const parts = path.split("/");
  if (parts.length !== segments.length) return null;
  const params: Record<string, string> = {};
  for (const [index, part] of parts.entries()) {
    const there = segments[index] ?? "";
    if (!part.startsWith("{")) {
      if (part !== there) return null;
    } else if (there === "") return null;
    else params[part.slice(1, -1)] = there;
  }
  return params;
}

export function getWindow(query: ReadonlyMap<string, string>): string {
  const requested = query.get("window") ?? "";
  return requested === "" ? allTime : requested;
}
