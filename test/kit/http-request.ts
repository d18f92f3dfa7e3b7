/** Creates a parsed HTTP request without a body, as a server passes it to a handler. */
import type { HttpRequest } from "../../src/platform/wire/http/index.ts";

export function createHttpRequest(method: string, headers: Readonly<Record<string, string>>): HttpRequest {
  return { method, target: "/", headers: new Map(Object.entries(headers)), body: new Uint8Array(), keepsAlive: true };
}
