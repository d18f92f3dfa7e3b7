/**
 * Gives each decoder corrupted, truncated, concatenated and random messages. It must read them, or refuse them quickly
 * with its own error. Messages that have once found a bug are in `kept.json`, and are tried first.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { isStormLabError } from "../../../../src/platform/base/index.ts";
import { MalformedMessageError } from "../../../../src/platform/wire/multilang/index.ts";
import { JuteError } from "../../../../src/platform/wire/zookeeper/index.ts";
import { createRealRuntime, SeededRandom } from "../../../../src/runtime/index.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { type Decoder, loadAllDecoders } from "./decoders.ts";

const { clock } = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
const messagesOfASeed = 20;
/** The time limit for decoding a small message. A decoder exceeds it if it loops over a bogus length. */
const longestMs = 500;
/** Extreme values for places where a length, a count or a type may be. */
const extremes = ["7fffffff", "ffffffff", "80000000", "00000000", "00010000", "ff", "00"].map((hex) =>
  Buffer.from(hex, "hex"),
);
/** The saved examples for each decoder, in hexadecimal. */
const kept = JSON.parse(readFileSync(new URL("kept.json", import.meta.url), "utf8")) as Record<string, string[]>;

function mutate(random: SeededRandom, examples: readonly Uint8Array[]): Buffer {
  const message = Buffer.from(examples[random.below(examples.length)] ?? []);
  const at = random.below(message.length + 1);
  switch (random.below(6)) {
    case 0:
      return message.subarray(0, at);
    case 1:
      return Buffer.concat([message.subarray(0, at), extremes[random.below(extremes.length)]!, message.subarray(at)]);
    case 2:
      extremes[random.below(extremes.length)]!.copy(message, at);
      return message;
    case 3:
      return Buffer.concat([message.subarray(0, at), examples[random.below(examples.length)]!.subarray(at / 2)]);
    case 4:
      return Buffer.from(random.bytes(random.below(200)));
    default:
      for (let change = random.below(4); change >= 0; change--)
        if (message.length > 0) message[random.below(message.length)] = random.below(256);
      return message;
  }
}

function tryOne({ name, read }: Decoder, message: Buffer): void {
  const startMs = clock.monotonicMs();
  const shown = message.toString("hex");
  try {
    read(message);
  } catch (error) {
    const isItsOwn = isStormLabError(error) || error instanceof JuteError || error instanceof MalformedMessageError;
    assert.ok(isItsOwn, `${name} threw ${String(error)} at ${shown}`);
  }
  assert.ok(clock.monotonicMs() - startMs < longestMs, `${name} took too long for ${shown}`);
}

const decoders = await loadAllDecoders();

describe("a decoder of untrusted bytes", () => {
  for (const decoder of decoders)
    it(`either decodes or cleanly rejects every mutated input: ${decoder.name}`, () => {
      assert.ok(decoder.examples.length > 0);
      for (const hex of kept[decoder.name] ?? []) tryOne(decoder, Buffer.from(hex, "hex"));
      for (const seed of generateSeeds({ smoke: 50 })) {
        const random = new SeededRandom(seed, decoder.name);
        for (let count = 0; count < messagesOfASeed; count++) tryOne(decoder, mutate(random, decoder.examples));
      }
    });
});
