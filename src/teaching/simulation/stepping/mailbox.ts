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
    return this.#envelopes.filter((envelope) => this.next(envelope.from, envelope.to) === envelope);
  }

  next(from: string, to: string): Envelope<What> | undefined {
    return this.#envelopes.find((envelope) => envelope.from === from && envelope.to === to);
  }

  put(envelope: Envelope<What>): void {
    this.#envelopes = [...this.#envelopes, envelope];
  }

  /** Removes messages that can no longer arrive. */
  withdraw(gone: (envelope: Envelope<What>) => boolean): void {
    this.#envelopes = this.#envelopes.filter((envelope) => !gone(envelope));
  }
}
