/**
 * Tests the runs and the programs in the chapters of docs/book. `npm test -- --kinds scenarios --rewrite` writes the
 * new output of the runs, and `npm run docs` copies it into the book.
 */
import { it } from "node:test";
import { assertProgramOutputs, describeRuns, readOutputs } from "./book-runs.ts";

describeRuns(import.meta.dirname);

it("the programs in TypeScript print what the book says", () => assertProgramOutputs(readOutputs("chapters")));
