/** Keeps keys while the lab changes. Their meaning depends on the new step, so they are handled afterwards. */

/** This is more than anybody types ahead, and it bounds a key that is stuck. */
const keysMax = 4096;

export class TypeAhead {
  readonly #handle: (key: string) => void;
  #keys: string[] = [];
  #changes = 0;

  constructor(handle: (key: string) => void) {
    this.#handle = handle;
  }

  get isWaiting(): boolean {
    return this.#changes > 0;
  }

  /** A key that does not depend on the lab waits only behind other keys. */
  press(key: string, dependsOnLab: boolean): void {
    if (this.#keys.length === 0 && !(dependsOnLab && this.isWaiting)) this.#handle(key);
    else if (this.#keys.length < keysMax) this.#keys.push(key);
  }

  clear(): void {
    this.#keys = [];
  }

  /** Keeps keys until `change` has settled. */
  async holdDuring(change: Promise<void>): Promise<void> {
    this.#changes++;
    try {
      await change;
    } finally {
      this.#changes--;
      while (!this.isWaiting && this.#keys.length > 0) this.#handle(this.#keys.shift() as string);
    }
  }
}
