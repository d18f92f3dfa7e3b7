/** Decides when a Trident run ends, because Trident itself keeps starting batches forever. */
import { referenceSeed, type Scenario, type TaskEvent } from "../runner.ts";
import type { Command, StartCommand } from "./messages.ts";

interface BatchLimits {
  /** No further batch is allowed once the spouts have emitted more tuples than this. */
  readonly tuplesMax: number;
  readonly txidMax: number;
  /** True if a spout may emit again after being idle. */
  readonly mayPause: boolean;
}

/** The number of consecutive empty batches that marks the end of the input. */
const emptyBatches = 4;
/** The maximum input as a multiple of the reference run's, because parallel tasks and restarts may reread it. */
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
  /** True if there is more input after `lastTxid`. */
  isLimited = false;
  /** True if a spout resumed emitting after being idle. */
  hasPaused = false;
  /** The number of tuples in the first attempts of all batches. */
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

  /** Handles a spout event. Returns a command to send to all workers, or null. */
  add({ kind, batch }: TaskEvent): Command | null {
    if (kind !== "emit" || batch === undefined) return null;
    this.hasPaused ||= this.#isAskedAgain;
    this.#isAskedAgain = false;
    if (batch.attempt === 0) this.tuples++;
    this.isLimited ||= this.tuples > this.#limits.tuplesMax || batch.txid + emptyBatches > this.#limits.txidMax;
    return this.#allow(batch.txid + emptyBatches);
  }

  /** Allows more batches, because a restarted spout may emit again. */
  restart(): Command | null {
    this.#isAskedAgain = false;
    return this.#allow(this.lastTxid + emptyBatches);
  }

  /** Call when the run is at rest and the spouts are idle. Returns null if the input has ended. */
  askAgain(): Command | null {
    if (this.#isAskedAgain || !this.#limits.mayPause) return null;
    this.#isAskedAgain = true;
    return this.#allow(this.lastTxid + emptyBatches);
  }

  /** Returns the command that starts the DRPC calls, or null if they have already started. */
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
