/**
 * Reads the DRPC calls of a check from text, and compares them with the functions of its topology. This code is pure.
 */
import { noCallsError } from "./errors.ts";
import type { DrpcCall } from "./runner.ts";

/** Parses one call per non-empty line: the function name, a space and the argument, as in `reach foo.com/blog/1`. */
export function parseCalls(lines: readonly string[]): DrpcCall[] {
  return lines
    .filter((line) => line.trim() !== "")
    .map((line) => {
      const [functionName = "", ...words] = line.trimStart().split(" ");
      return { functionName, args: words.join(" ") };
    });
}

/** Throws SL-CHECK-CALLS if a DRPC topology gets no calls, or if a call names an unknown function. */
export function assertCallsFit(calls: readonly DrpcCall[], functions: readonly string[]): void {
  const stranger = calls.find(({ functionName }) => !functions.includes(functionName));
  if (stranger !== undefined || (functions.length > 0 && calls.length === 0))
    throw noCallsError(functions, stranger?.functionName);
}
