/**
 * Random numbers: a fast generator with an unpredictable seed, and bytes from the operating system that
 * are fit for secrets.
 */

import crypto from "node:crypto";
import { SeededRandom } from "../random.ts";
import type { Random } from "../runtime.ts";

export function createRealRandom(): Random {
  // V8 seeds Math.random from the operating system. Loading `crypto` would cost each command 8 ms.
  const random = new SeededRandom(Array.from({ length: 4 }, () => Math.floor(Math.random() * 2 ** 32)));
  return {
    uint32: () => random.uint32(),
    float: () => random.float(),
    below: (bound) => random.below(bound),
    bytes: (count) => new Uint8Array(crypto.randomBytes(count)),
  };
}
