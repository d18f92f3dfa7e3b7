/** Defines the differential test suite for windows and joins. */
import { isDeepStrictEqual } from "node:util";
import { defineSuite, type Mismatch, type Observations } from "../suite.ts";
import { windowsArbitrary } from "./arbitrary.ts";
import { listFields, type WindowsDescription, type WindowsResult } from "./description.ts";
import { windowsExamples } from "./examples.ts";
import { runWindows } from "./interpreter.ts";
import { predictResult } from "./model.ts";
import { observeWindows } from "./observe.ts";
import { modelledDifferences } from "./switches.ts";

type WindowsMismatch = Mismatch<WindowsDescription, WindowsResult>;

export const windowsSuite = defineSuite<WindowsDescription, WindowsResult>({
  name: "windows",
  javaClass: "WindowsInterpreter",
  examples: windowsExamples,
  arbitrary: windowsArbitrary,
  run: runWindows,
  observe: observeWindows,
  allowed: {
    ...Object.fromEntries(
      modelledDifferences.map((id) => [id, (mismatch: WindowsMismatch) => findCause(mismatch) === id]),
    ),
    "join-wrong-name": ({ description, name, stormLab }) =>
      name === "error" && stormLab === true && hasWrongName(description),
    "join-nested-null": ({ description, name, outcomes: { stormLab } }) =>
      name === "error" &&
      description.rows.some(({ isFlat }) => isFlat) &&
      "result" in stormLab &&
      isDeepStrictEqual(observeWindows(description, stormLab.result), predictInSteps(description)[0]),
  },
});

const predictions = new WeakMap<WindowsDescription, readonly Observations[]>();

/** Finds the difference that explains a mismatch. Returns undefined if either side deviates from the model. */
function findCause({ description, name, storm, stormLab }: WindowsMismatch): string | undefined {
  const steps = predictInSteps(description).map((observations) => observations[name]);
  if (!isDeepStrictEqual([steps[0], steps.at(-1)], [stormLab, storm])) return undefined;
  return modelledDifferences.find((_, index) => !isDeepStrictEqual(steps[index + 1], stormLab));
}

/** Returns the predictions with no difference, with the first one, with the first two, and so on. */
function predictInSteps(description: WindowsDescription): readonly Observations[] {
  const predict = (count: number) => predictResult(description, new Set(modelledDifferences.slice(0, count)));
  const steps =
    predictions.get(description) ??
    Array.from({ length: modelledDifferences.length + 1 }, (_, count) => observeWindows(description, predict(count)));
  predictions.set(description, steps);
  return steps;
}

/** Returns whether a join refers to a nonexistent input or field. The generator creates no such join. */
function hasWrongName({ join, inputs }: WindowsDescription): boolean {
  if (join === null) return false;
  const known = inputs.flatMap((input) => listFields(input).flatMap((field) => [field, `${input}:${field}`]));
  const keys = [`a:${join.field}`, ...join.clauses.map(({ input, field }) => `${input}:${field}`)];
  return [...keys, ...join.select.split(",")].some((text) => !known.includes(text.replace(/\s|\..*/g, "")));
}
