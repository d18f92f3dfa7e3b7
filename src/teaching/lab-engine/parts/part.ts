/** Defines a part: a function that the student writes, and the simulated worlds that test it (docs/writing-labs.md). */

import type { MaybeAsync } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { SeededRandom } from "../../../runtime/index.ts";
import type { ExpectedFailure, Observation } from "../expected-failure.ts";

/**
 * An exercise for the checker, which a lab's `checks/part.ts` exports as `part`. `Scenario` is JSON-serializable data,
 * and `Code` is the type of the student's function.
 * The methods are deterministic, and `Math.random` returns the same sequence in each run.
 */
export interface Part<Scenario = unknown, Code = unknown> {
  /** The student's file, such as `acker.ts`. If the student has an `acker.js`, that one is used. */
  readonly file: string;
  /** The name of the function or class that the file exports. */
  readonly exported: string;
  /** The simulated environments that test the code, from easy to hard. Each becomes a lab step with the same name. */
  readonly worlds: Readonly<Record<string, World>>;
  /** The invariants for the student's code, such as `{ leaders: { en: "one leader in an epoch", zh: … } }`. */
  readonly invariants: Readonly<Record<string, Text>>;
  /** Typical student mistakes; at least six. */
  readonly mistakes: readonly Mistake[];
  createScenario(random: SeededRandom, world: string): Scenario;
  /** Returns the diagram's lanes from left to right: at most seven short process names. */
  listProcesses(scenario: Scenario): readonly string[];
  /**
   * Runs the code, calls `onEvent` for each event, and returns the first violation, or null. It must propagate the
   * code's exceptions, validate its return values, and not let it mutate the scenario. `show` returns one line of state
   * per process after the last event; it is evaluated only for stepping.
   */
  run(
    code: Code,
    scenario: Scenario,
    onEvent: (event: RunEvent) => void,
    show: (state: () => readonly Label[]) => void,
  ): MaybeAsync<Violation | null>;
  /**
   * Yields simpler scenarios, largest reduction first. The checker continues with the first that fails in the same way.
   */
  shrink(scenario: Scenario): Iterable<Scenario>;
}

export interface World {
  /** The number of seeds tested on each save. Together they must take less than half a second. */
  readonly seeds: number;
  /** The number of seeds with which `lab verify` tests the solution. Default: 10,000. */
  readonly provenSeeds?: number;
  /** How the starter code must fail in this world. */
  readonly starter: ExpectedFailure;
}

/** A typical mistake. `lab verify` applies it to the solution, and asserts that the checker reports it. */
export interface Mistake {
  readonly name: string;
  readonly world: string;
  /** Each `from` must occur exactly once in the solution's file. */
  readonly edits: readonly (readonly [from: string, to: string])[];
  /** How the check must fail. Its reasons are the key of the violated invariant and the reason of the sentence. */
  readonly expected: ExpectedFailure;
}

/** Creates a mistake that consists of a single edit. */
export function mistake(name: string, world: string, from: string, to: string, expected: ExpectedFailure): Mistake {
  return { name, world, edits: [[from, to]], expected };
}

/** A violation of an invariant by the student's code. */
export interface Violation {
  /** A key of `invariants`. */
  readonly promise: string;
  /** One sentence that names the mistake, with the values of this run. */
  readonly sentence: Observation;
  /** The process in whose lane the diagram marks the violation, below the last event. */
  readonly at: string;
}

/** Creates a `Violation` of the invariant with this key, in the lane of the process `at`. */
export function violation(invariant: string, at: string, sentence: Observation): Violation {
  return { promise: invariant, at, sentence };
}

/** A plain string is the same in each language. */
export type Label = string | Text;

/** One row of the diagram, and one step of `simulate --step`. */
export type RunEvent =
  | {
      /** A message is reported when it arrives or is lost, not when it is sent. */
      readonly kind: "message" | "lost";
      readonly from: string;
      readonly to: string;
      readonly text: Label;
      /** The number of events before the message was sent. The SVG diagram uses it to slant the arrow. */
      readonly sent?: number;
    }
  /** A process's lane is blank from its `death` until its next `start`. */
  | { readonly kind: "note" | "death" | "start"; readonly at: string; readonly text: Label };
