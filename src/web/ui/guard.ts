/**
 * Authorizes requests that modify the cluster: they need a token if other machines can reach the daemon. Each HTTP port
 * separately rejects cross-site requests.
 */

import { forbiddenResponse, type HttpResponse } from "../../network/http/index.ts";
import { isSameSecret } from "../../platform/base/index.ts";
import type { HttpRequest } from "../../platform/wire/http/index.ts";

export interface GuardSettings {
  readonly actionsEnabled: boolean;
  /** True means that the daemon listens on more than loopback addresses. */
  readonly isOpen: boolean;
  /** The value of `storm-lab.ui.token`. */
  readonly token: string | null;
}

/** Returns the error response for a refused request, or null if the request is permitted. */
export function checkRequest(request: HttpRequest, settings: GuardSettings): HttpResponse | null {
  if (request.method === "GET" || request.method === "HEAD") return null;
  if (!settings.actionsEnabled) return forbiddenResponse("ui.actions.enabled is false");
  return settings.isOpen ? checkToken(request, settings.token) : null;
}

function checkToken({ headers }: HttpRequest, token: string | null): HttpResponse | null {
  if (token === null)
    return forbiddenResponse(
      "the UI is reachable from other machines: set storm-lab.ui.token and send it as Authorization: Bearer",
    );
  const [, sent = ""] = /^Bearer (.+)$/.exec(headers.get("authorization") ?? "") ?? [];
  return isSameSecret(sent, token)
    ? null
    : { ...forbiddenResponse("the token in the Authorization header is missing or wrong"), status: 401 };
}
