/**
 * A stream of server-sent events that reconnects automatically and resumes after the last event it received. Source:
 * HTML standard, "Server-sent events".
 */
import { createParser } from "eventsource-parser";
import { getErrorMessage } from "../../platform/base/index.ts";
import { NetError, pause, type Runtime } from "../../runtime/index.ts";
import { exchangeHttp, type HttpExchange } from "./http-exchange.ts";

export interface UiStreamListener {
  /** Called for each event, with its data parsed as JSON. */
  onEvent(name: string, data: unknown): void;
  /** Called on the first connection and after each reconnect. */
  onConnected?(): void;
  /** Called when the daemon is unreachable. The stream retries after `retryMs`. */
  onDisconnected?(reason: string, retryMs: number): void;
}

export interface UiEventStream extends AsyncDisposable {
  /** Stops the stream. The listener is not called once the promise has resolved. Idempotent. */
  stop(): Promise<void>;
}

/** The retry delay until the daemon sends its own value. */
const firstRetryMs = 1000;
/** The maximum delay between attempts to reconnect. */
const retryMsMax = 5000;
/** The maximum length of one event. It is large enough for the snapshot of any classroom cluster. */
const eventLengthMax = 32 * 1024 * 1024;

export function subscribeToUiEvents(
  runtime: Runtime,
  exchange: Omit<HttpExchange, "onHead" | "onBody" | "signal">,
  listener: UiStreamListener,
): UiEventStream {
  const stopped = new AbortController();
  const streaming = streamEvents(runtime, exchange, listener, stopped.signal);
  const stop = (): Promise<void> => {
    stopped.abort();
    return streaming;
  };
  return { stop, [Symbol.asyncDispose]: stop };
}

async function streamEvents(
  runtime: Runtime,
  exchange: Omit<HttpExchange, "onHead" | "onBody" | "signal">,
  listener: UiStreamListener,
  signal: AbortSignal,
): Promise<void> {
  let lastId = "";
  let serverRetryMs = firstRetryMs;
  let retryMs = serverRetryMs;
  while (!signal.aborted) {
    const decoder = new TextDecoder();
    const parser = createParser({
      maxBufferSize: eventLengthMax,
      onError: ({ type }) => {
        if (type === "max-buffer-size-exceeded") throw new NetError("EPROTO", "an event is too long");
      },
      onEvent: ({ id = lastId, event = "message", data }) => {
        lastId = id;
        if (!signal.aborted) listener.onEvent(event, JSON.parse(data));
      },
      onRetry: (delayMs) => {
        serverRetryMs = Math.min(delayMs, retryMsMax);
        retryMs = serverRetryMs;
      },
    });
    const headers = { ...exchange.headers, Accept: "text/event-stream" };
    const reason = await exchangeHttp(runtime, {
      ...exchange,
      headers: lastId === "" ? headers : { ...headers, "Last-Event-ID": lastId },
      signal,
      onHead: ({ status }) => {
        if (status !== 200) throw new NetError("EPROTO", `the UI daemon returned ${status}`);
        if (!signal.aborted) listener.onConnected?.();
      },
      onBody: (piece) => parser.feed(decoder.decode(piece, { stream: true })),
    }).then(
      () => "the UI daemon closed the stream",
      (error: unknown) => getErrorMessage(error),
    );
    if (signal.aborted) return;
    listener.onDisconnected?.(reason, retryMs);
    await pause(runtime.timers, retryMs, signal);
    retryMs = Math.min(retryMs * 2, retryMsMax);
  }
}
