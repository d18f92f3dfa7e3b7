/** Sends one of ZooKeeper's four-letter words to a server. The server answers with text and closes the connection. */

import { getErrorMessage, verbatim } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { type NetError, notAllowedError, parseRefusal, type Runtime, type Timer } from "../../runtime/index.ts";
import { zkUnreachableError } from "./client-errors.ts";
import { formatHost, type Host } from "./connect-string.ts";

/** The response size limit, which is enough even for `dump` and `wchc` on a busy server. */
const responseBytesMax = 16 * 1024 * 1024;

/**
 * Returns the whole response. Throws SL-ZK-UNREACHABLE if the connection fails or the response is incomplete after
 * `deadlineMs`, and SL-NOT-ALLOWED when the server's cluster refuses this machine.
 */
export async function sendFourLetterWord(
  runtime: Runtime,
  host: Host,
  word: string,
  deadlineMs: number,
): Promise<string> {
  const unreachableError = (why: Text, cause?: unknown) =>
    zkUnreachableError({
      what: {
        en: `ZooKeeper at ${formatHost(host)} did not respond to "${word}": ${why.en}`,
        zh: `${formatHost(host)} 上的 ZooKeeper 未响应“${word}”：${why.zh}`,
      },
      cause,
    });
  const socket = await runtime.net
    .connect({ host: host.host, port: host.port, timeoutMs: deadlineMs })
    .catch((error: unknown) => Promise.reject(unreachableError(verbatim(getErrorMessage(error)), error)));
  return new Promise((resolve, reject) => {
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    const end = (why: Text | null, error?: NetError) => {
      deadline.cancel();
      socket.destroy();
      const answer = Buffer.concat(chunks).toString("utf8");
      const refusal = parseRefusal(answer);
      if (why !== null) reject(unreachableError(why, error));
      else if (refusal !== null) reject(notAllowedError(`ZooKeeper at ${formatHost(host)}`, refusal));
      else resolve(answer);
    };
    const deadline: Timer = runtime.timers.after(deadlineMs, () =>
      end({ en: `no complete response within ${deadlineMs} ms`, zh: `${deadlineMs} ms 内未收到完整的响应` }),
    );
    socket.handle({
      data(part) {
        chunks.push(part);
        bytes += part.length;
        if (bytes > responseBytesMax)
          end({ en: `the response exceeds ${responseBytesMax} bytes`, zh: `响应超过 ${responseBytesMax} 字节` });
      },
      close: (error) => end(error !== undefined && bytes === 0 ? verbatim(error.code) : null, error),
    });
    socket.write(Buffer.from(word, "latin1"));
    // Half-close after the word, as Apache's FourLetterWordMain does.
    socket.end();
  });
}

/** Queries all servers in parallel, with null for each that does not respond. If none does, throws the first error. */
export async function askEachServer(
  runtime: Runtime,
  hosts: readonly Host[],
  command: string,
  timeoutMs: number,
): Promise<(string | null)[]> {
  const errors: unknown[] = [];
  const ask = (host: Host) =>
    sendFourLetterWord(runtime, host, command, timeoutMs).catch((error: unknown) => {
      errors.push(error);
      return null;
    });
  const responses = await Promise.all(hosts.map(ask));
  if (errors.length === hosts.length) throw errors[0];
  return responses;
}
