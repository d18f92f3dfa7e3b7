/**
 * The protocol of a node's access daemon. Both sides prove that they know the cluster's key, which is never sent.
 * HostAccounts.java implements the client's side too. A connection has three lines:
 *
 *   daemon:  storm-lab-access CHALLENGE
 *   client:  MAC NONCE REQUEST…
 *   daemon:  MAC RESPONSE…
 *
 * A MAC is the HMAC-SHA256 of the sender's side, the previous line and the rest of its own line, joined by newlines.
 */
import crypto from "node:crypto";
import type { Endpoint } from "../databases/external-server.ts";
import { NetError, type Runtime } from "../runtime.ts";
import { LineSocket } from "./line-socket.ts";

/** What a client needs to talk to a cluster's access daemons. */
export interface AccessKey {
  readonly port: number;
  readonly key: string;
}

export type ProtocolRuntime = Pick<Runtime, "net" | "random" | "timers">;

export interface Request {
  readonly words: readonly string[];
  respond(...words: string[]): void;
}

type Side = "client" | "daemon";

const greeting = "storm-lab-access";
const nonceBytes = 16;
/** The longest response lists a node's processes. */
const responseBytesMax = 64 * 1024;
/** The time for a whole exchange. */
export const exchangeTimeoutMs = 5000;

/**
 * Sends a request, and returns the response with the socket, which the caller must close. Rejects with `NetError`;
 * `ECONNRESET` means that no authentic response came in time.
 */
export async function sendRequest(
  runtime: ProtocolRuntime,
  { host, port, key }: Endpoint & AccessKey,
  words: readonly (string | number)[],
): Promise<{ readonly response: readonly string[]; readonly socket: LineSocket }> {
  const socket = new LineSocket(
    await runtime.net.connect({ host, port, timeoutMs: exchangeTimeoutMs }),
    responseBytesMax,
  );
  const timer = runtime.timers.after(exchangeTimeoutMs, () => socket.destroy());
  const challenge = await socket.readLine();
  const request = sign(key, "client", challenge ?? "", [createNonce(runtime), ...words].join(" "));
  socket.writeLine(request);
  const response = verify(key, "daemon", request, await socket.readLine());
  timer.cancel();
  if (response !== null) return { response, socket };
  socket.destroy();
  throw new NetError("ECONNRESET", `the cluster's access daemon does not respond at ${host}:${port}`);
}

/** Greets a client, and reads its request. Closes the socket and returns null unless the client knows the key. */
export async function receiveRequest(
  runtime: ProtocolRuntime,
  socket: LineSocket,
  key: string,
): Promise<Request | null> {
  const timer = runtime.timers.after(exchangeTimeoutMs, () => socket.destroy());
  const challenge = `${greeting} ${createNonce(runtime)}`;
  socket.writeLine(challenge);
  const line = await socket.readLine();
  timer.cancel();
  const words = verify(key, "client", challenge, line)?.slice(1);
  if (line !== null && words !== undefined)
    return { words, respond: (...response) => socket.writeLine(sign(key, "daemon", line, response.join(" "))) };
  socket.destroy();
  return null;
}

function createNonce({ random }: ProtocolRuntime): string {
  return Buffer.from(random.bytes(nonceBytes)).toString("hex");
}

function sign(key: string, side: Side, previous: string, text: string): string {
  return `${crypto.createHmac("sha256", key).update([side, previous, text].join("\n")).digest("hex")} ${text}`;
}

/** Returns the words after a line's MAC, or null if the MAC is wrong. */
function verify(key: string, side: Side, previous: string, line: string | null): string[] | null {
  const [, ...words] = line?.split(" ") ?? [];
  const received = Buffer.from(line ?? "");
  const expected = Buffer.from(sign(key, side, previous, words.join(" ")));
  return received.length === expected.length && crypto.timingSafeEqual(received, expected) ? words : null;
}
