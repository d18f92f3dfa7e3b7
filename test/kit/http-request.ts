/** Makes a request without a body, in the form in which a server has read it. */
import type { HttpRequest } from "../../src/platform/wire/http/index.ts";

export function createHttpRequest(method: string, headers: Readonly<Record<string, string>>): HttpRequest {
  return { method, target: "/", headers: new Map(Object.entries(headers)), body: new Uint8Array(), keepsAlive: true };
}
