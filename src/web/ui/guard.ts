/**
 * Authorizes requests that modify the cluster: if other machines can reach the daemon, everyone but the owner needs a
 * token. Each HTTP port separately rejects cross-site requests.
 */

import type { HttpResponse } from "../../network/http/index.ts";
import { defineError, exitCodes, isSameSecret, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { HttpRequest } from "../../platform/wire/http/index.ts";
import { toFailureResponse } from "./rest/failures.ts";

export interface GuardSettings {
  readonly actionsEnabled: boolean;
  /** True means that the daemon listens on more than loopback addresses. */
  readonly isOpen: boolean;
  /** The value of `storm-lab.ui.token`. */
  readonly token: string | null;
}

const actionsDisabledError = defineError({
  code: "SL-UI-DISABLED",
  meaning: { en: "The UI's actions are disabled for everyone.", zh: "UI 的操作功能已对所有人关闭。" },
  hint: suggest({ en: "use a command such as `{0}` instead", zh: "请改用 `{0}` 等命令" }, "storm-lab kill NAME"),
  exitCode: exitCodes.refused,
  describe: () => ({
    what: { en: "the UI's actions are disabled", zh: "UI 的操作功能已关闭" },
    why: { en: "ui.actions.enabled is false", zh: "ui.actions.enabled 为 false" },
  }),
});

const readOnlyError = defineError({
  code: "SL-UI-READ-ONLY",
  meaning: {
    en: "Only the cluster's owner, or a request with the token, may change something through the UI.",
    zh: "只有集群的所有者或带有令牌的请求才能通过 UI 执行操作。",
  },
  hint: suggest(
    {
      en: "if the cluster is yours, open the page with `{0}`; a program can send storm-lab.ui.token as Authorization: Bearer",
      zh: "如果这是你的集群，请用 `{0}` 打开页面；程序可以用 Authorization: Bearer 发送 storm-lab.ui.token",
    },
    "storm-lab open",
  ),
  exitCode: exitCodes.refused,
  describe: (why: Text) => ({
    what: { en: "this connection may only view the cluster", zh: "此连接只能查看集群" },
    why,
  }),
});

const noToken: Text = {
  en: "it is not known to be the owner's, and storm-lab.ui.token is not set",
  zh: "无法确认它来自集群的所有者，而且没有设置 storm-lab.ui.token",
};
const wrongToken: Text = {
  en: "the token in the Authorization header is missing or wrong",
  zh: "Authorization 请求头中没有令牌，或令牌不正确",
};

/** Returns the error response for a refused request, or null if the request is permitted. */
export function checkRequest(
  request: HttpRequest,
  { actionsEnabled, isOpen, token }: GuardSettings,
): HttpResponse | null {
  if (request.method === "GET" || request.method === "HEAD") return null;
  if (!actionsEnabled) return toFailureResponse(request, actionsDisabledError(), 403, "Forbidden");
  if (!isOpen || request.isOwner === true) return null;
  if (token === null) return toFailureResponse(request, readOnlyError(noToken), 403, "Forbidden");
  const [, sent = ""] = /^Bearer (.+)$/.exec(request.headers.get("authorization") ?? "") ?? [];
  return isSameSecret(sent, token) ? null : toFailureResponse(request, readOnlyError(wrongToken), 401, "Forbidden");
}
