/**
 * Generates random 64-bit ids for roots and edges, as two 32-bit integers. The generator is xoshiro128+, seeded by the
 * runtime and inlined for speed.
 */
import type { Random } from "../../runtime/index.ts";

/** Numbers are generated in batches of this size, so that the generator's state stays in registers. */
const batchSize = 2048;

export class EdgeIds {
  /** The halves of the id from the last `next()`. They are never both 0. */
  hi = 0;
  lo = 0;
  readonly #state: Int32Array;
  readonly #batch = new Int32Array(batchSize);
  #used = batchSize;

  constructor(random: Random) {
    this.#state = Int32Array.of(random.uint32() | 1, random.uint32(), random.uint32(), random.uint32());
  }

  next(): void {
    if (this.#used === batchSize) this.#refill();
    this.hi = this.#batch[this.#used] as number;
    // An edge id of 0 would not affect the XOR, so a low half of 0 (one in 2³²) is replaced with 1.
    this.lo = (this.#batch[this.#used + 1] as number) || 1;
    this.#used += 2;
  }

  /** Returns a random integer with 0 ≤ x < bound. */
  nextInt(bound: number): number {
    this.next();
    return (this.hi >>> 0) % bound;
  }

  #refill(): void {
    const batch = this.#batch;
    const state = this.#state;
    let [a, b, c, d] = state as unknown as [number, number, number, number];
    for (let i = 0; i < batchSize; i++) {
      batch[i] = a + d;
      const t = b << 9;
      c ^= a;
      d ^= b;
      b ^= c;
      a ^= d;
      c ^= t;
      d = (d << 11) | (d >>> 21);
    }
    state.set([a, b, c, d]);
    this.#used = 0;
  }
}

const idBytes = Buffer.alloc(8);

/** Returns the id as 16 hexadecimal digits. */
export function formatId(hi: number, lo: number): string {
  idBytes.writeInt32BE(hi | 0, 0);
  idBytes.writeInt32BE(lo | 0, 4);
  return idBytes.toString("hex");
}
