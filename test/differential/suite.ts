/** Defines the interface of a differential test suite. See README.md in this folder. */
import type { Arbitrary } from "fast-check";

export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/**
 * How a run has ended. `error`: the topology was refused, or a component threw.
 * The message is only shown, never compared.
 */
export type Outcome<Result> = { readonly result: Result } | { readonly error: string };

/** The parts of a result that are compared one by one, by a name such as `fate of row 3`. */
export type Observations = Readonly<Record<string, Json>>;

/** `Description` and `Result` are plain JSON, since Java reads the first and writes the second. */
export interface Suite<Description, Result> {
  /** The name of the suite's folder. */
  readonly name: string;
  /** The subclass of `Interpreter` in that folder. */
  readonly javaClass: string;
  /** The hand-written descriptions, keyed by title. Storm's outcomes for them are stored in `recorded/`. */
  readonly examples: Readonly<Record<string, Description>>;
  readonly arbitrary: Arbitrary<Description>;
  /** Runs a description on storm-lab. Rejects with a `StormLabError` if the topology is refused or fails. */
  run(description: Description): Promise<Result>;
  /** Extracts the deterministic part of either side's result, omitting anything that depends on races or chance. */
  observe(description: Description, result: Result): Observations;
  /**
   * Predicates that recognize the allowed differences, keyed by the id of a row in `differences/`. Each needs an
   * example that triggers it. Keep the predicates narrow, because any mismatch that they accept goes unreported.
   */
  readonly allowed: Readonly<Record<string, (mismatch: Mismatch<Description, Result>) => boolean>>;
}

/**
 * One observation that differs. If only one side ends with an error, `name` is `error`,
 * and the values are true and false.
 */
export interface Mismatch<Description, Result> {
  readonly description: Description;
  readonly name: string;
  /** Storm's value, or undefined if it has no such observation. */
  readonly storm: Json | undefined;
  readonly stormLab: Json | undefined;
  readonly outcomes: { readonly storm: Outcome<Result>; readonly stormLab: Outcome<Result> };
}

/** A suite with opaque description and result types. */
export type AnySuite = Suite<unknown, unknown>;

export function defineSuite<Description, Result>(suite: Suite<Description, Result>): AnySuite {
  return suite as unknown as AnySuite;
}
