/**
 * Reads the DRPC calls of a check from text, and compares them with the functions of its topology. This code is pure.
 */
import { noCallsError } from "./errors.ts";
import type { DrpcCall } from "./runner.ts";

/** Each line that is not empty has a function, and behind the first space its argument: `reach foo.com/blog/1`. */
export function parseCalls(lines: readonly string[]): DrpcCall[] {
  return lines
    .filter((line) => line.trim() !== "")
    .map((line) => {
      const [functionName = "", ...words] = line.trimStart().split(" ");
      return { functionName, args: words.join(" ") };
    });
}

/** Throws SL-CHECK-CALLS if the topology has functions and gets no call, or if a call goes to another function. */
export function assertCallsFit(calls: readonly DrpcCall[], functions: readonly string[]): void {
  const stranger = calls.find(({ functionName }) => !functions.includes(functionName));
  if (stranger !== undefined || (functions.length > 0 && calls.length === 0))
    throw noCallsError(functions, stranger?.functionName);
}
