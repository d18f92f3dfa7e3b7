/** Sends one of ZooKeeper's four-letter words to a server. The server answers with text and closes the connection. */
import { getErrorMessage } from "../../platform/base/index.ts";
import { type NetError, notAllowedError, parseRefusal, type Runtime, type Timer } from "../../runtime/index.ts";
import { clientError } from "./client-errors.ts";
import { formatHost, type Host } from "./connect-string.ts";

/** No answer is longer, even `dump` and `wchc` of a busy server. */
const responseBytesMax = 16 * 1024 * 1024;

/**
 * Returns the whole answer. Throws SL-ZK-UNREACHABLE when nobody listens, or when the answer is incomplete after `deadlineMs`, and
 * SL-NOT-ALLOWED when the server's cluster refuses this machine.
 */
export async function sendFourLetterWord(
  runtime: Runtime,
  host: Host,
  word: string,
  deadlineMs: number,
): Promise<string> {
  const unreachableError = (why: string, cause?: unknown) =>
    clientError("SL-ZK-UNREACHABLE", `ZooKeeper at ${formatHost(host)} did not answer "${word}": ${why}`, cause);
  const socket = await runtime.net
    .connect({ host: host.host, port: host.port, timeoutMs: deadlineMs })
    .catch((error: unknown) => Promise.reject(unreachableError(getErrorMessage(error), error)));
  return new Promise((resolve, reject) => {
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    const end = (why: string | null, error?: NetError) => {
      deadline.cancel();
      socket.destroy();
      const answer = Buffer.concat(chunks).toString("utf8");
      const refusal = parseRefusal(answer);
      if (why !== null) reject(unreachableError(why, error));
      else if (refusal !== null) reject(notAllowedError(`ZooKeeper at ${formatHost(host)}`, refusal));
      else resolve(answer);
    };
    const deadline: Timer = runtime.timers.after(deadlineMs, () => end(`no end of it within ${deadlineMs} ms`));
    socket.handle({
      data(part) {
        chunks.push(part);
        bytes += part.length;
        if (bytes > responseBytesMax) end(`more than ${responseBytesMax} bytes`);
      },
      close: (error) => end(error !== undefined && bytes === 0 ? error.code : null, error),
    });
    socket.write(Buffer.from(word, "latin1"));
    // Apache's FourLetterWordMain does the same.
    socket.end();
  });
}

/** Asks all servers at the same time. Null stands for a server that does not answer. If none answers, it throws the first error. */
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
