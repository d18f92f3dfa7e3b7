/** Prints the figures of an earlier commit beside those of the present sources. */
import { writeFile } from "node:fs/promises";
import { median, print } from "./kit.ts";

/** The measurements of one build in one round, keyed by row title. */
export type Figures = Record<string, number>;

/** Measures one part. Each returned round has the earlier commit's figures, then the current ones. */
type Part = () => Promise<Figures[][]>;

/**
 * Runs the parts in the comma-separated list `only`, and prints the medians. The file `out` gets the rounds of all
 * parts, as JSON.
 */
export async function printComparison(
  baseline: string,
  only: string,
  parts: Readonly<Record<string, Part>>,
  out?: string,
): Promise<void> {
  const all: Figures[][] = [];
  print(formatRow(["", baseline, "now", "ratio"]));
  for (const name of only.split(",")) {
    const measure = parts[name];
    if (measure === undefined) throw new Error(`--only ${name}: there are ${Object.keys(parts).join(", ")}`);
    const rounds = await measure();
    all.push(...rounds);
    for (const figure of Object.keys(rounds[0]?.[0] ?? {})) {
      const [before = 0, now = 0] = [0, 1].map((side) =>
        median(rounds.map((round) => round[side]?.[figure] ?? Number.NaN)),
      );
      const cells = before === 0 ? [before, now] : [before, now, now / before];
      print(formatRow([figure, ...cells.map((value) => value.toFixed(value < 100 ? 2 : 0))]));
    }
  }
  if (out !== undefined) await writeFile(out, JSON.stringify(all));
}

export async function repeat<Result>(count: number, measure: () => Promise<Result>): Promise<Result[]> {
  const results: Result[] = [];
  while (results.length < count) results.push(await measure());
  return results;
}

export async function runInTurns<Side, Result>(measure: (side: Side) => Promise<Result>, first: Side, second: Side) {
  return [await measure(first), await measure(second)];
}

/** Turns each side's list of rounds into each round's list of sides. */
export function toRounds(sides: readonly Figures[][]): Figures[][] {
  return (sides[0] ?? []).map((_, round) => sides.map((side) => side[round] ?? {}));
}

function formatRow([figure = "", ...cells]: readonly string[]): string {
  return `${figure.padEnd(52)}${cells.map((cell) => cell.padStart(10)).join("")}`;
}
