/** Adds an error's code and both its languages to a reply for the page. Other clients get exactly Storm's replies. */
import { errorResponse, type HttpResponse } from "../../../network/http/index.ts";
import type { StormLabError } from "../../../platform/base/index.ts";
import type { HttpRequest } from "../../../platform/wire/http/index.ts";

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
  const { code, message, why, hint, messages } = thrown;
  const errorMessage = `${message}\n${why}\n${hint} (${code})`;
  const failure = wantsFailures(request) ? { code, ...messages } : undefined;
  return { ...errorResponse(status, errorMessage, error), body: JSON.stringify({ error, errorMessage, failure }) };
}
