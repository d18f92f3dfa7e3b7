/** Adds an error's code and both its languages to a reply for the page. Other clients get exactly Storm's replies. */
import { errorResponse, type HttpResponse } from "../../../network/http/index.ts";
import { exitCodes, type StormLabError, suggest } from "../../../platform/base/index.ts";
import type { HttpRequest } from "../../../platform/wire/http/index.ts";
import { isApplicationError } from "../../../platform/wire/thrift/index.ts";

const findCause = suggest({ en: "run `{0}` to find the cause", zh: "请运行 `{0}` 查找原因" }, "storm-lab status");

export function wantsFailures({ headers }: HttpRequest): boolean {
  return headers.get("storm-lab-errors") === "described";
}

/** `error` is the status in words. */
export function toFailureResponse(
  request: HttpRequest,
  thrown: StormLabError,
  status: number,
  error: string,
): HttpResponse {
  const { code, message, why, hint } = thrown;
  const errorMessage = `${message}\n${why}\n${hint} (${code})`;
  const failure = wantsFailures(request) ? { code, ...describeForPage(thrown) } : undefined;
  return { ...errorResponse(status, errorMessage, error), body: JSON.stringify({ error, errorMessage, failure }) };
}

function describeForPage(thrown: StormLabError): StormLabError["messages"] {
  const { messages } = thrown;
  // Thrift's words for any exception that a method doesn't declare, such as a lost connection to ZooKeeper.
  if (isApplicationError(thrown, "INTERNAL_ERROR") && thrown.serverMessage.startsWith("Internal error processing")) {
    const what = { en: "nimbus could not complete the request", zh: "nimbus 未能完成请求" };
    return { what, why: messages.what, hint: findCause };
  }
  // The advice for a command is to create or select a cluster, but a page already belongs to one.
  return thrown.exitCode === exitCodes.noCluster ? { ...messages, hint: findCause } : messages;
}
