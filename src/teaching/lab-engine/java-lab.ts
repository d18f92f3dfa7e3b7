/**
 * Derives a lab's Java variant, which has the same text, steps and checks, with programs from the lab's `java` folder.
 */
import type { Action, EditAction, LabDefinition, LabStep, Mistakes } from "./lab.ts";

/** What differs in the Java version of a lab. Its `files`, `edits` and `submissions` are empty by default. */
export interface JavaParts
  extends Pick<LabDefinition, "solution" | "edits" | "files" | "starterEdits" | "submissions"> {
  /** The Java solution of each step, by step id. Verification then continues from the previous step's state. */
  readonly solutions?: Readonly<Record<string, readonly Action[]>>;
  /** Other overrides, by step id. */
  readonly steps?: Readonly<Record<string, Pick<LabStep, "check" | "test">>>;
  /** The typical mistakes in Java. Java is slow to start, so list them only for steps whose check differs in Java. */
  readonly mistakes: Mistakes;
}

/** It is optional, because most Java solutions are edits of the starter. */
export const javaSolutionFolder = "java/solution";

const triedInTypeScript = { none: "the TypeScript variant tests them with the same check" };

/**
 * Returns the lab with a Java version, whose files are in `java/starter` and, optionally, `java/solution`.
 *
 * @example
 * export const lab = withJava(inTypeScript, { mistakes: {}, solutions: { run: [["submit", ".", "Main"]] } });
 */
export function withJava<Form extends LabDefinition>(lab: Form, parts: JavaParts): Form {
  const java: Form = {
    ...lab,
    starter: "java/starter",
    solution: javaSolutionFolder,
    // Setting `edits`, even to an empty list, makes the solution inherit the starter's files.
    edits: [],
    files: [],
    starterEdits: [],
    submissions: [],
    ...parts,
    in: "java",
    fetches: "Apache Storm",
    steps: lab.steps.map((step) => toJavaStep(step, parts)),
    mistakes: {
      ...Object.fromEntries(Object.keys(lab.mistakes).map((id) => [id, triedInTypeScript])),
      ...parts.mistakes,
    },
  };
  return { ...lab, in: "typescript", java };
}

function toJavaStep(step: LabStep, { solutions = {}, steps = {} }: JavaParts): LabStep {
  const solution = solutions[step.id];
  const test = solution && step.test && { test: { fails: step.test.fails, solution } };
  return { ...step, ...test, ...steps[step.id] };
}

/** Replaces `from`, which must occur exactly once, in a class of the package `org.example`. */
export function javaEdit(className: string, from: string, to: string): EditAction {
  return { edit: `src/main/java/org/example/${className}.java`, from, to };
}

/** Adds lines below the one that ends with `after`. */
export function addJavaLines(className: string, after: string, ...lines: readonly string[]): EditAction {
  return javaEdit(className, after, [after, ...lines].join("\n"));
}
