/** Refuses a new spout whose folder has subfolders. One that has begun to read only reports them, and continues. */
import { findSubfolderError } from "../../storm/topology/index.ts";
import { type ErrorContext, OngoingError } from "../ongoing-error.ts";

/** Each check lists the whole folder, so it is rarer than a scan. */
const intervalMs = 10_000;

export class SubfolderWatch {
  readonly #context: ErrorContext;
  readonly #pattern: string;
  readonly #error: OngoingError;
  #hasBegun: boolean;
  #dueMs = Number.NEGATIVE_INFINITY;

  /** `hasBegun` is true if the spout has stored positions. */
  constructor(context: ErrorContext, pattern: string, hasBegun: boolean) {
    this.#context = context;
    this.#pattern = pattern;
    this.#error = new OngoingError(context);
    this.#hasBegun = hasBegun;
  }

  /** Call it before each scan. Throws SL-FILES-PATTERN and SL-FILES-SUBFOLDER. */
  async check(): Promise<void> {
    const { fs, clock } = this.#context.runtime;
    if (clock.monotonicMs() < this.#dueMs) return;
    const error = await findSubfolderError(fs, this.#pattern);
    if (error !== null && !this.#hasBegun) throw error;
    if (error !== null) this.#error.report(error);
    this.#hasBegun = true;
    this.#dueMs = clock.monotonicMs() + intervalMs;
  }
}
