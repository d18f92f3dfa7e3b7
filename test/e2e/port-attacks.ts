/**
 * Attackers that reach every port of a cluster and break its protocols with garbage, incomplete messages,
 * endless messages or silence. A seed decides what they do.
 */
import { pause, type SeededRandom, type Socket } from "../../src/runtime/index.ts";
import { runtime } from "./zookeeper-process.ts";

const connectMs = 5000;
/** How long an idle or trickling client stays connected. */
const lingerMs = 3000;
const garbageBytesMax = 20_000;

/** Valid prefixes of each protocol, after which a server expects more data. */
const beginnings = [
  "GET /api/v1/cluster/summary HTTP/1.1\r\nHost: 127.0.0.1\r\n",
  "POST /drpc/exclamation HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 100000\r\n\r\n",
  "\x80\x01\x00\x01\x00\x00\x00\x07execute",
  "\x00\x00\x00\x2c\x00\x00\x00\x00",
  "\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f\x03",
].map((text) => Buffer.from(text, "latin1"));

export const attacks = [
  "garbage",
  "a cut message",
  "a message that is too long",
  "silence",
  "a byte now and then",
] as const;
type Attack = (typeof attacks)[number];

/** Makes one hostile connection, and resolves when it is closed. */
export async function visit(port: number, random: SeededRandom): Promise<Attack> {
  const attack = attacks[random.below(attacks.length)] ?? "silence";
  const beginning = beginnings[random.below(beginnings.length)] ?? Buffer.alloc(0);
  const socket = await runtime.net.connect({ host: "127.0.0.1", port, timeoutMs: connectMs });
  const over = new AbortController();
  socket.handle({ data: () => {}, close: () => over.abort() });
  await performAttack(attack, socket, beginning, random, over.signal);
  if (random.below(2) === 0) socket.destroy();
  else socket.end();
  await pause(runtime.timers, lingerMs, over.signal);
  socket.destroy();
  return attack;
}

async function performAttack(
  attack: Attack,
  socket: Socket,
  beginning: Buffer,
  random: SeededRandom,
  signal: AbortSignal,
): Promise<void> {
  const generateGarbage = (): Uint8Array => random.bytes(1 + random.below(garbageBytesMax));
  switch (attack) {
    case "garbage":
      socket.write(generateGarbage());
      return;
    case "a cut message":
      socket.write(beginning.subarray(0, 1 + random.below(beginning.length)));
      return;
    case "a message that is too long":
      socket.write(Buffer.concat([Buffer.from([0x7f, 0xff, 0xff, 0xff]), generateGarbage()]));
      return;
    case "silence":
      await pause(runtime.timers, random.below(lingerMs), signal);
      return;
    case "a byte now and then":
      for (const byte of beginning.subarray(0, 10)) {
        if (signal.aborted) return;
        socket.write(Uint8Array.of(byte));
        await pause(runtime.timers, random.below(lingerMs / 10), signal);
      }
  }
}
