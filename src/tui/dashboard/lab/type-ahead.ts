/** Buffers key presses while the lab changes step, because their meaning depends on the new step. */

/** The buffer limit, which only a stuck key should reach. */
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

  /** A key that does not depend on the lab is buffered only if other keys are already queued. */
  press(key: string, dependsOnLab: boolean): void {
    if (this.#keys.length === 0 && !(dependsOnLab && this.isWaiting)) this.#handle(key);
    else if (this.#keys.length < keysMax) this.#keys.push(key);
  }

  clear(): void {
    this.#keys = [];
  }

  /** Buffers keys until `change` has settled. */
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
