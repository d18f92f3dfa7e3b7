/** Imitates the output of `storm-lab check`. */
import type { ResultValue } from "../../src/storm/results/values.ts";

/**
 * Returns what `check` prints. `verdicts` has a letter for each property: holds, fails, unknown, or "-" for no runs.
 */
export function printReport(sum: ResultValue, verdicts: string, words = "words", initialSum: ResultValue = 0): string {
  const sentence = { en: words, zh: words };
  const run = {
    processes: [words],
    rows: [{ kind: "note", at: words, text: words }],
    broken: { promise: "", at: words, sentence },
  };
  const properties = ["same-in-parallel", "acked-or-failed", "nothing-lost", "nothing-twice"].map((name, index) => ({
    ...{
      name,
      runs: verdicts[index] === "-" ? 0 : 10,
      reason: sentence,
      findings: [{ cause: words, sentence, seed: 1, run }],
    },
    verdict: { h: "holds", f: "fails", u: "unknown", "-": "unknown" }[verdicts.charAt(index)],
  }));
  return JSON.stringify({
    topology: "t",
    notes: [],
    compared: [],
    outcome: { published: { sum }, tuples: {}, fields: {}, initial: { published: { sum: initialSum }, fields: {} } },
    properties,
  });
}
