/**
 * Decides who may change something. Each HTTP port has its own guard against foreign requests. If the daemon can be reached from other
 * machines, changes also need a token.
 */
import { isSameSecret } from "../base/index.ts";
import { forbidden, type HttpAnswer } from "../http/index.ts";
import type { HttpRequest } from "../wire/http/index.ts";

export interface GuardSettings {
  readonly actionsEnabled: boolean;
  /** True: the daemon listens on more than loopback addresses. */
  readonly isOpen: boolean;
  /** The value of `storm-lab.ui.token`. */
  readonly token: string | null;
}

/** Null: the request is permitted. */
export function refusal(request: HttpRequest, settings: GuardSettings): HttpAnswer | null {
  if (request.method === "GET" || request.method === "HEAD") return null;
  if (!settings.actionsEnabled) return forbidden("ui.actions.enabled is false");
  return settings.isOpen ? tokenRefusal(request, settings.token) : null;
}

function tokenRefusal({ headers }: HttpRequest, token: string | null): HttpAnswer | null {
  if (token === null)
    return forbidden(
      "it listens on more than this machine: set storm-lab.ui.token, and send it as Authorization: Bearer",
    );
  const [, sent = ""] = /^Bearer (.+)$/.exec(headers.get("authorization") ?? "") ?? [];
  return isSameSecret(sent, token) ? null : { ...forbidden("Authorization: Bearer has another token"), status: 401 };
}
