/** Sends one HTTP request on its own connection over the Runtime's sockets, and streams the response. */
import { getErrorMessage } from "../../platform/base/index.ts";
import { type HttpResponseHead, HttpResponseReader } from "../../platform/wire/http/index.ts";
import { formatAddress, NetError, type Runtime } from "../../runtime/index.ts";

export interface HttpExchange {
  readonly host: string;
  readonly port: number;
  readonly method: "GET" | "POST";
  /** Path and query, percent-encoded. */
  readonly target: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array;
  readonly connectTimeoutMs: number;
  /** The request fails if no data is received for this long. */
  readonly silenceMs: number;
  readonly signal?: AbortSignal;
  readonly onHead: (head: HttpResponseHead) => void;
  readonly onBody: (piece: Uint8Array) => void;
}

/**
 * Resolves when the response is complete or `signal` is aborted; the caller must check which. Rejects with NetError if
 * the connection fails, closes early or times out, and with any error that a callback throws.
 */
export async function exchangeHttp(runtime: Runtime, exchange: HttpExchange): Promise<void> {
  const { host, port, connectTimeoutMs, signal } = exchange;
  if (hasEnded(signal)) return;
  const socket = await runtime.net.connect({ host, port, timeoutMs: connectTimeoutMs });
  const over = Promise.withResolvers<void>();
  const fail = (error: unknown): void => {
    over.reject(error);
    socket.destroy();
  };
  const reader = new HttpResponseReader({
    onHead: exchange.onHead,
    onBody: exchange.onBody,
    end: () => over.resolve(),
    onError: (message) => fail(new NetError("EPROTO", message)),
  });
  const silence = createIdleTimer(runtime, exchange.silenceMs, () =>
    fail(new NetError("ETIMEDOUT", `nothing came for ${exchange.silenceMs} ms`)),
  );
  const onAbort = (): void => over.resolve();
  signal?.addEventListener("abort", onAbort, { once: true });
  socket.handle({
    data: (bytes) => {
      silence.touch();
      try {
        reader.push(bytes);
      } catch (error) {
        fail(error);
      }
    },
    end: () => reader.onClose(),
    close: (error) => {
      if (error === undefined) reader.onClose();
      else over.reject(new NetError(error.code, getErrorMessage(error)));
    },
  });
  socket.write(encodeRequest(exchange));
  if (hasEnded(signal)) onAbort();
  try {
    await over.promise;
  } finally {
    silence.stop();
    signal?.removeEventListener("abort", onAbort);
    socket.destroy();
  }
}

/** This check is a function so that TypeScript does not narrow `aborted`, which can change during an await. */
function hasEnded(signal: AbortSignal | undefined): boolean {
  return signal?.aborted === true;
}

function encodeRequest({ host, port, method, target, headers, body }: HttpExchange): Buffer {
  const length = method === "POST" ? [`Content-Length: ${Buffer.byteLength(body ?? "")}`] : [];
  const lines = [
    `${method} ${target} HTTP/1.1`,
    `Host: ${formatAddress(host, port)}`,
    "Connection: close",
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    ...length,
  ];
  const head = `${lines.join("\r\n")}\r\n\r\n`;
  return typeof body === "object" ? Buffer.concat([Buffer.from(head), body]) : Buffer.from(head + (body ?? ""));
}

/** The timer is not reset for each chunk. Instead, it checks on expiry whether data has arrived in the meantime. */
function createIdleTimer(
  { timers, clock }: Runtime,
  silenceMs: number,
  onSilence: () => void,
): { touch(): void; stop(): void } {
  let lastMs = clock.monotonicMs();
  const wait = (delayMs: number) =>
    timers.after(delayMs, () => {
      const leftMs = lastMs + silenceMs - clock.monotonicMs();
      if (leftMs <= 0) onSilence();
      else timer = wait(leftMs);
    });
  let timer = wait(silenceMs);
  return {
    touch: () => {
      lastMs = clock.monotonicMs();
    },
    stop: () => timer.cancel(),
  };
}
