/**
 * Finds out which guarantee a user's topology really has: runs it in parallel and under faults,
 * and names the cause of each difference.
 */

export { parseCalls } from "./calls.ts";
export { checkFile, measureFile } from "./check-file.ts";
export type { CheckProgress, FileCheckContext } from "./check-options.ts";
export { writeDiagrams } from "./diagram-files.ts";
export { unfinishedError } from "./errors.ts";
export { loadMethod, pendingLimit } from "./experiments/load-test.ts";
export type {
  Accuracy,
  ExperimentResults,
  LoadResult,
  ResultAccuracy,
} from "./experiments/results.ts";
export type { ExperimentContext } from "./experiments/run-experiments.ts";
export { isNeeded, propertyTitles } from "./findings.ts";
export { explainHiddenDuplicates } from "./reasons.ts";
export type { CheckReport, Finding, PropertyName } from "./report.ts";
