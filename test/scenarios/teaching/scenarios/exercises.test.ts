/** Tests the exercise answers in docs/book that are derived from a run. */
import { join } from "node:path";
import { it } from "node:test";
import { assertProgramOutputs, describeRuns, readOutputs } from "./book-runs.ts";

describeRuns(join(import.meta.dirname, "exercises"));

it("the modified programs print the output given in the exercise answers", () =>
  assertProgramOutputs(readOutputs("exercises")));
