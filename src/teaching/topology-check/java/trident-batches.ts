/** Trident begins batches for ever. This decides where a run ends. This code is pure. */
import { referenceSeed, type Scenario, type TaskEvent } from "../runner.ts";
import type { Command, StartCommand } from "./messages.ts";

interface BatchLimits {
  /** No further batch is allowed once the spouts have emitted more tuples than this. */
  readonly tuplesMax: number;
  readonly txidMax: number;
  /** True means that a spout may have tuples again after a silence. */
  readonly mayPause: boolean;
}

/** The input has ended after so many empty batches in a row. */
const emptyBatches = 4;
/**
 * Several tasks and restarts may read an input again, so a later run may have this many times the
 * tuples of the reference.
 */
const readsMax = 20;

/** Ends an endless input at the same batch in all runs of a check. */
export class TridentInput {
  #reference: TridentBatches | null = null;

  begin({ seed, tuplesMax }: Pick<Scenario, "seed" | "tuplesMax">, mayPause: boolean): TridentBatches {
    const reference = seed === referenceSeed ? null : this.#reference;
    const batches = new TridentBatches({
      tuplesMax: reference === null ? tuplesMax : readsMax * Math.max(tuplesMax, reference.tuples),
      txidMax: reference?.isLimited === true ? reference.lastTxid : Number.POSITIVE_INFINITY,
      mayPause,
    });
    if (reference === null) this.#reference = batches;
    return batches;
  }
}

export class TridentBatches {
  /** The last batch that may begin. */
  lastTxid = emptyBatches;
  /** True means that the input goes on behind `lastTxid`. */
  isLimited = false;
  /** True means that a spout has emitted after a silence. */
  hasPaused = false;
  /** The tuples of all first attempts. */
  tuples = 0;
  readonly #limits: BatchLimits;
  #isAskedAgain = false;
  #isCalling = false;

  constructor(limits: BatchLimits) {
    this.#limits = limits;
  }

  get progress(): StartCommand["trident"] {
    return { lastTxid: this.lastTxid, isCalling: this.#isCalling };
  }

  /** Takes an event of a spout. Returns the command for all workers, if there is one. */
  add({ kind, batch }: TaskEvent): Command | null {
    if (kind !== "emit" || batch === undefined) return null;
    this.hasPaused ||= this.#isAskedAgain;
    this.#isAskedAgain = false;
    if (batch.attempt === 0) this.tuples++;
    this.isLimited ||= this.tuples > this.#limits.tuplesMax || batch.txid + emptyBatches > this.#limits.txidMax;
    return this.#allow(batch.txid + emptyBatches);
  }

  /** A spout that starts again may emit again, so it gets further batches. */
  restart(): Command | null {
    this.#isAskedAgain = false;
    return this.#allow(this.lastTxid + emptyBatches);
  }

  /** Call it at rest, after the spouts' silence. Returns null if the input has ended. */
  askAgain(): Command | null {
    if (this.#isAskedAgain || !this.#limits.mayPause) return null;
    this.#isAskedAgain = true;
    return this.#allow(this.lastTxid + emptyBatches);
  }

  /** Returns null if the calls have begun already. */
  beginCalls(): Command | null {
    if (this.#isCalling) return null;
    this.#isCalling = true;
    return "call";
  }

  #allow(wanted: number): Command | null {
    const txid = Math.min(wanted, this.#limits.txidMax);
    if (txid <= this.lastTxid || this.tuples > this.#limits.tuplesMax) return null;
    this.lastTxid = txid;
    return `allow ${txid}`;
  }
}
