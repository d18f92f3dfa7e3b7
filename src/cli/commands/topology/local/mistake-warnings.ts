/** Prints what the diagnosis finds in the evidence of a local run: the mistakes that throw nothing. */
import { describeProblem, findMistakes } from "../../../../storm/health/mistake-rules.ts";
import type { TopologyReport } from "../../../../storm/local/index.ts";
import type { TaskEvidence } from "../../../../storm/topology/index.ts";
import type { Screen } from "./screen.ts";

type Problem = ReturnType<typeof findMistakes>[number];

/** A message counts as scrolled away after this many lines, since the final table needs room, too. */
const visibleLinesMax = 15;

/** A local run finds these itself, and sooner, once its spouts are at rest: see missing-acks.ts. */
const ackCauses: readonly unknown[] = ["no-ack", "ack-skipped", "blocked-acks"];

export class MistakeWarnings {
  readonly #topology: string;
  readonly #screen: Screen;
  /** The screen's line count when each mistake was printed. */
  readonly #printed = new Map<string, number>();

  constructor(topology: string, screen: Screen) {
    this.#topology = topology;
    this.#screen = screen;
  }

  /** Prints each mistake the first time that it is found. */
  printNew({ evidence = [] }: TopologyReport): void {
    for (const problem of omitKnown(findMistakes(this.#topology, evidence), evidence))
      this.#print(problem, Number.POSITIVE_INFINITY);
  }

  /** Prints the mistakes of the final report that are new or have scrolled away. Returns true for any warning. */
  printAll({ evidence = [] }: TopologyReport, hasEnded: boolean): boolean {
    const problems = findMistakes(this.#topology, evidence, hasEnded);
    for (const problem of omitKnown(problems, evidence)) this.#print(problem, visibleLinesMax);
    return problems.some(({ severity }) => severity === "warning");
  }

  #print(problem: Problem, repeatAfterLines: number): void {
    const screen = this.#screen;
    const key = JSON.stringify([problem.subject, problem.values.kind]);
    const before = this.#printed.get(key);
    if (before !== undefined && screen.lineCount - before <= repeatAfterLines) return;
    this.#printed.set(key, screen.lineCount);
    const { what, next } = describeProblem(problem, "");
    if (next === null) screen.printNote(`i ${what[screen.t.language]}`);
    else screen.printWarning({ en: `${what.en}; ${next.en}`, zh: `${what.zh}；${next.zh}` });
  }
}

function omitKnown(problems: readonly Problem[], evidence: readonly TaskEvidence[]): readonly Problem[] {
  const isFlowing = evidence.some(({ inputs, idleSecs }) => inputs?.length === 0 && idleSecs === 0);
  return problems.filter(({ values: { kind } }) => isFlowing || !ackCauses.includes(kind));
}
