/** Tests a student's code with many seeds, and shows the shortest run that violates an invariant. */
export type { SeededRandom } from "../../../runtime/index.ts";
export { diagramColumns, renderDiagram, toAsciiDiagram } from "./diagram.ts";
export { type Label, mistake, type Part, type RunEvent, type Violation, violation } from "./part.ts";
export {
  type CheckerListener,
  type CheckerRequest,
  type CheckerThread,
  createPartSteps,
  listPartMistakes,
  runFile,
} from "./part-steps.ts";
export { shrinkList } from "./shrink-list.ts";
export { renderSvg, svgColours } from "./svg-diagram.ts";
export { PartChecker, type Row, type Run, withVariable } from "./trial.ts";
