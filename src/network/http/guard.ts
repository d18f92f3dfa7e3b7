/**
 * Protects every daemon's HTTP port against requests from malicious web pages. To prevent DNS rebinding, the Host
 * header must be an address or one of the daemon's own names. Cross-site requests are rejected. Source: OWASP,
 * "Cross-Site Request Forgery Prevention"; Fetch standard, `Origin`; Fetch Metadata, `Sec-Fetch-Site`.
 */
import type { HttpRequest } from "../../platform/wire/http/index.ts";
import { errorResponse, type HttpResponse } from "./connection.ts";

export interface HttpGuard {
  /** The daemon's names in lower case, besides its addresses and `localhost`. */
  readonly names: readonly string[];
  /** True means that the daemon listens beyond loopback. */
  readonly isOpen: boolean;
  /** True if a GET request can have side effects, which an image or a link on another site could trigger. */
  readonly hasUnsafeGet: boolean;
}

/** Returns null when the request is allowed. */
export function checkRequest(
  { method, headers }: HttpRequest,
  { names, isOpen, hasUnsafeGet }: HttpGuard,
): HttpResponse | null {
  const host = headers.get("host");
  // A request without a Host header is allowed, because it cannot come from a browser.
  if (host !== undefined && !isOwnName(host, names, isOpen))
    return forbiddenResponse(
      `unknown host name ${JSON.stringify(host)}: use this daemon's address or a name from its configuration`,
    );
  const origin = headers.get("origin");
  if (origin !== undefined && origin !== `http://${host}`)
    return forbiddenResponse("cross-origin requests are not allowed");
  if ((method === "GET" || method === "HEAD") && !hasUnsafeGet) return null;
  const site = headers.get("sec-fetch-site") ?? "none";
  return site === "same-origin" || site === "none" ? null : forbiddenResponse("cross-origin requests are not allowed");
}

function forbiddenResponse(message: string): HttpResponse {
  return errorResponse(403, message, "Forbidden");
}

/** Names that an attacker cannot register on the internet. Source: RFC 6762, RFC 8375, ICANN's `.internal`. */
const privateName = /^[\w-]+$|\.(?:local|lan|internal|home\.arpa)$/;

function isOwnName(host: string, names: readonly string[], isOpen: boolean): boolean {
  const [, name = ""] = /^(\[[0-9a-fA-F:.]+\]|[^:[\]]+)(?::\d{1,5})?$/.exec(host) ?? [];
  const small = name.toLowerCase();
  if (small === "localhost" || small.startsWith("[") || /^\d{1,3}(\.\d{1,3}){3}$/.test(small)) return true;
  return names.includes(small) || (isOpen && privateName.test(small));
}
