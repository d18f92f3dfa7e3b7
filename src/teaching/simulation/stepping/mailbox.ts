/**
 * Holds simulated messages until the user delivers them. Messages with the same sender and receiver are delivered in
 * order, as on a connection.
 */

export interface Envelope<What> {
  readonly from: string;
  readonly to: string;
  readonly payload: What;
  deliver(): void;
  /** Discards the message. */
  drop(): void;
}

export class Mailbox<What> {
  #envelopes: readonly Envelope<What>[] = [];

  /** All messages, oldest first. */
  get envelopes(): readonly Envelope<What>[] {
    return this.#envelopes;
  }

  /** The first message of each connection. */
  get first(): readonly Envelope<What>[] {
    return this.#envelopes.filter((letter) => this.next(letter.from, letter.to) === letter);
  }

  next(from: string, to: string): Envelope<What> | undefined {
    return this.#envelopes.find((letter) => letter.from === from && letter.to === to);
  }

  put(letter: Envelope<What>): void {
    this.#envelopes = [...this.#envelopes, letter];
  }

  /** Removes messages that can no longer arrive. */
  withdraw(gone: (letter: Envelope<What>) => boolean): void {
    this.#envelopes = this.#envelopes.filter((letter) => !gone(letter));
  }
}
