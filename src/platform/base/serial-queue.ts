/** Runs work one after the other, in the order in which it came. */

export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  /** The next work begins when this one has ended, successfully or not. */
  run<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#last.then(work);
    this.#last = done.catch(() => undefined);
    return done;
  }
}
