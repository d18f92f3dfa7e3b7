/**
 * Decides who may send HTTP requests to a daemon; every daemon has this guard. A browser on this machine shows pages of
 * strangers, and any of them can send requests here. So a request must name the daemon by an address or by one of its
 * own names, since a foreign page can point its own name at this address. And it must not come from another page.
 * Source: OWASP, "Cross-Site Request Forgery Prevention"; Fetch standard, `Origin`; Fetch Metadata, `Sec-Fetch-Site`.
 */
import type { HttpRequest } from "../../platform/wire/http/index.ts";
import { errorResponse, type HttpResponse } from "./connection.ts";

export interface HttpGuard {
  /** The daemon's names in lower case, besides its addresses and `localhost`. */
  readonly names: readonly string[];
  /** True means that the daemon listens beyond loopback. */
  readonly isOpen: boolean;
  /** True means that a GET can change something here, and an image or a link on another page could send one. */
  readonly hasUnsafeGet: boolean;
}

/** Returns null when the request is allowed. */
export function checkRequest(
  { method, headers }: HttpRequest,
  { names, isOpen, hasUnsafeGet }: HttpGuard,
): HttpResponse | null {
  const host = headers.get("host");
  // Every browser sends this header.
  if (host !== undefined && !isOwnName(host, names, isOpen))
    return forbiddenResponse(
      `this daemon does not have the name ${JSON.stringify(host)}: use its address, or a name from its configuration`,
    );
  const origin = headers.get("origin");
  if (origin !== undefined && origin !== `http://${host}`)
    return forbiddenResponse("the request comes from another web page");
  if ((method === "GET" || method === "HEAD") && !hasUnsafeGet) return null;
  const site = headers.get("sec-fetch-site") ?? "none";
  return site === "same-origin" || site === "none"
    ? null
    : forbiddenResponse("the request comes from another web page");
}

export function forbiddenResponse(message: string): HttpResponse {
  return errorResponse(403, message, "Forbidden");
}

/**
 * Nobody can register these names on the internet, where foreign pages come from.
 * Source: RFC 6762, RFC 8375, ICANN's `.internal`.
 */
const privateName = /^[\w-]+$|\.(?:local|lan|internal|home\.arpa)$/;

function isOwnName(host: string, names: readonly string[], isOpen: boolean): boolean {
  const [, name = ""] = /^(\[[0-9a-fA-F:.]+\]|[^:[\]]+)(?::\d{1,5})?$/.exec(host) ?? [];
  const small = name.toLowerCase();
  if (small === "localhost" || small.startsWith("[") || /^\d{1,3}(\.\d{1,3}){3}$/.test(small)) return true;
  return names.includes(small) || (isOpen && privateName.test(small));
}
