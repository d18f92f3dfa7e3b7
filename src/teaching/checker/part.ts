/**
 * Defines a part: a function that the student writes, and the worlds in which the checker tries it.
 * docs/labs.md explains how.
 */
import type { MaybeAsync } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { SeededRandom } from "../../runtime/index.ts";

/**
 * `Scenario` is plain data that survives JSON. `Code` is the type of the student's function.
 * The methods are pure: the same scenario and the same code give the same run. `Math.random` repeats in each run.
 */
export interface Part<Scenario = unknown, Code = unknown> {
  /** The id of the lab. */
  readonly lab: string;
  /** The student's file, such as `acker.ts`. If the student has an `acker.js`, that one is used. */
  readonly file: string;
  /** The name of the function or class that the file exports. */
  readonly exported: string;
  /** The worlds by name, from easy to hard. Each is a step of the lab, with the same name. */
  readonly worlds: Readonly<Record<string, World>>;
  /** What the student's code must keep, in a few words each: `{ leaders: { en: "one leader in an epoch", zh: … } }`. */
  readonly promises: Readonly<Record<string, Text>>;
  /** At least six. */
  readonly mistakes: readonly Mistake[];
  createScenario(random: SeededRandom, world: string): Scenario;
  /** The lines of the diagram, from left to right: at most seven short names. */
  listProcesses(scenario: Scenario): readonly string[];
  /**
   * Runs the code, calls `onEvent` for each thing that happens, and stops at the first broken promise.
   * Returns null if all are kept. It lets the code's exceptions pass, checks the shape of what the code returns, and
   * gives it no piece of the scenario that it could change. `show` says what the processes hold after the last event,
   * a line each. Only stepping shows that, and it costs nothing in other runs.
   */
  run(
    code: Code,
    scenario: Scenario,
    onEvent: (event: RunEvent) => void,
    show: (state: () => readonly Label[]) => void,
  ): MaybeAsync<Violation | null>;
  /**
   * Scenarios that are a little simpler, the boldest first.
   * The checker goes on from the first one that breaks the same promise.
   */
  shrink(scenario: Scenario): Iterable<Scenario>;
}

export interface World {
  /** How many seeds each save is tried with. They must take less than half a second. */
  readonly seeds: number;
  /** How many seeds `lab verify` tries the solution with. Default: 10,000. */
  readonly provenSeeds?: number;
  /** Must match the sentence that the starter gets in this world, in English. */
  readonly starter: RegExp;
}

/** A typical mistake. `lab verify` makes it in the solution, and proves that the checker names it. */
export interface Mistake {
  readonly name: string;
  readonly world: string;
  /** Each `from` must occur exactly once in the solution's file. */
  readonly edits: readonly (readonly [from: string, to: string])[];
  /** Must match the sentence, in English. */
  readonly expected: RegExp;
}

/** Returns a mistake that is one edit. */
export function mistake(name: string, world: string, from: string, to: string, expected: RegExp): Mistake {
  return { name, world, edits: [[from, to]], expected };
}

export interface Violation {
  /** A key of `promises`. */
  readonly promise: string;
  /** One sentence that names the mistake, with the values of this run. */
  readonly sentence: Text;
  /** The process at which the diagram marks it, below the last event. */
  readonly at: string;
}

export function violation(promise: string, at: string, sentence: Text): Violation {
  return { promise, at, sentence };
}

/** A plain string is the same in each language. */
export type Label = string | Text;

/** One row of the diagram, and one step of `simulate --step`. */
export type RunEvent =
  | {
      /** Tell a message when it arrives, or when it is lost. */
      readonly kind: "message" | "lost";
      readonly from: string;
      readonly to: string;
      readonly text: Label;
      /** How many events had been told when it was sent. The picture then slants its arrow. */
      readonly sent?: number;
    }
  /** After a `death` the process has no line, until its `start`. */
  | { readonly kind: "note" | "death" | "start"; readonly at: string; readonly text: Label };
