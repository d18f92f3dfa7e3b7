/**
 * Implements the part of `java.util.Random` that partial key grouping uses: a 48-bit linear congruential generator,
 * stored as two 24-bit halves.
 */

const multiplierHigh = Math.floor(0x5deece66d / 0x1000000);
const multiplierLow = 0x5deece66d % 0x1000000;
const half = 0x1000000;

/** Returns the first two `nextInt(bound)` of `new Random(seed)`. If both are equal, the second is increased by one. */
export function pickJavaRandomPair(seed: number, bound: number): [number, number] {
  const random = new JavaRandom(seed);
  const first = random.nextInt(bound);
  const second = random.nextInt(bound);
  return [first, first === second ? (second + 1) % bound : second];
}

class JavaRandom {
  #high: number;
  #low: number;

  /** `seed` is an int. It is sign-extended to a long, as in Java. */
  constructor(seed: number) {
    const scrambled = (BigInt.asUintN(48, BigInt(seed)) ^ 0x5deece66dn) & 0xffffffffffffn;
    this.#high = Number(scrambled >> 24n);
    this.#low = Number(scrambled & 0xffffffn);
  }

  /** Returns an integer with 0 ≤ x < bound. */
  nextInt(bound: number): number {
    let bits = this.#next31();
    if ((bound & -bound) === bound) return Math.floor((bound * bits) / 0x80000000);
    let value = bits % bound;
    while (bits - value + (bound - 1) > 0x7fffffff) {
      bits = this.#next31();
      value = bits % bound;
    }
    return value;
  }

  #next31(): number {
    const product = this.#low * multiplierLow + 0xb;
    const low = product % half;
    const carry = Math.floor(product / half);
    this.#high = (this.#high * multiplierLow + this.#low * multiplierHigh + carry) % half;
    this.#low = low;
    return Math.floor((this.#high * half + low) / 0x20000);
  }
}
