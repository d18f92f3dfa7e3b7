/** Tries a part that the student has written on many seeds, and shows the shortest run that breaks a promise. */
export type { SeededRandom } from "../../src/base/index.ts";
export { diagram, diagramColumns, plainDiagram } from "./diagram.ts";
export { type Broken, broken, mistake, type Part, type RunEvent, type Words } from "./part.ts";
export { listPartMistakes, type Order, partSteps, runFile } from "./part-steps.ts";
export { type Run, Trial, type Verdict, withVariable } from "./trial.ts";
export { without } from "./without.ts";
