/** Checks the first function, which runs without a cluster. */
import { type Check, createLocalCheck, refuse } from "storm-lab/lab";

/** Creates a check that runs `storm-lab local` with `args`. */
export function createHelloCheck(...args: readonly string[]): Check {
  const expected = "Results for 'hello': hello!";
  return createLocalCheck(args, { en: expected, zh: expected }, (lines) => {
    const seen = lines.find((line) => line.startsWith("Results"));
    if (seen === undefined) return refuse("no-result", "the program did not print a result", "程序没有打印出结果");
    return { met: seen === expected, seen: { reason: "wrong-result", en: seen, zh: seen } };
  });
}
