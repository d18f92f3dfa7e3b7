/** Collects the findings for each property, and derives the verdicts. */

import type { Text } from "../../platform/i18n/index.ts";
import { chooseAdvice } from "./analysis/advice.ts";
import type { Diagnosis } from "./analysis/diagnosis.ts";
import { toRun } from "./analysis/diagram-rows.ts";
import type { RunSummary } from "./analysis/run-summary.ts";
import { findSite } from "./analysis/sites.ts";
import { reasons } from "./reasons.ts";
import type { Cause, CheckReport, CheckVerdict, Finding, Guarantee, PropertyName, PropertyResult } from "./report.ts";

export const propertyTitles: Readonly<Record<PropertyName, Text>> = {
  "same-in-parallel": { en: "same result in parallel", zh: "并行运行时结果相同" },
  "acked-or-failed": { en: "every tuple is acked or failed", zh: "每个 tuple 都被 ack 或 fail" },
  "nothing-lost": { en: "nothing is lost (at least once)", zh: "没有丢失（至少一次）" },
  "nothing-twice": { en: "nothing is counted twice (exactly once)", zh: "没有重复计算（恰好一次）" },
};

/** The properties that each guarantee needs, the strongest guarantee first. */
const needs: ReadonlyMap<Guarantee, readonly PropertyName[]> = new Map([
  ["exactly-once", ["same-in-parallel", "acked-or-failed", "nothing-lost", "nothing-twice"]],
  ["at-least-once", ["same-in-parallel", "acked-or-failed", "nothing-lost"]],
  ["at-most-once", ["same-in-parallel", "nothing-twice"]],
]);

/** Returns true if the guarantee requires this property. */
export function isNeeded(property: PropertyName, guarantee: Guarantee): boolean {
  return needs.get(guarantee)?.includes(property) === true;
}

const labs: Partial<Record<Cause, string>> = {
  "input-read-twice": "word-count",
  "key-split": "groupings",
  "order-changed": "groupings",
  "shared-variable": "parallelism",
  "state-not-put": "exactly-once",
  "state-in-memory": "exactly-once",
  "replay-ignored": "sink",
  "file-overwritten": "sink",
  "late-replay": "trending",
  "replay-counted": "exactly-once",
};

export class Findings {
  readonly #runs = new Map<PropertyName, number>();
  readonly #reasons = new Map<PropertyName, Text>();
  readonly #found = new Map<string, Finding & { readonly property: PropertyName }>();

  countRun(...properties: PropertyName[]): void {
    for (const property of properties) this.#runs.set(property, (this.#runs.get(property) ?? 0) + 1);
  }

  /** Marks the properties as inconclusive unless a mistake is found. Only the first reason is kept. */
  doubt(reason: Text, ...properties: PropertyName[]): void {
    for (const property of properties) if (!this.#reasons.has(property)) this.#reasons.set(property, reason);
  }

  hasFailed(property: PropertyName): boolean {
    return [...this.#found.values()].some((finding) => finding.property === property);
  }

  /**
   * Returns the first finding that violates the guarantee. Skips those with an unknown cause, which may be replaced.
   */
  findFirst(guarantee: Guarantee): Finding | undefined {
    return [...this.#found.values()].find(
      ({ property, cause }) => cause !== "unknown" && isNeeded(property, guarantee),
    );
  }

  has(diagnosis: Diagnosis): boolean {
    return this.#found.has(toKey(diagnosis));
  }

  blames(component: string): boolean {
    return [...this.#found.values()].some((each) => each.component === component && each.property === "nothing-lost");
  }

  /** Adds a finding. `seed` identifies the run that first exposed it. */
  add(diagnosis: Diagnosis, seed: number, reference: RunSummary): void {
    const { property, cause, component, sentence } = diagnosis;
    const lab = labs[cause] ?? (property === "same-in-parallel" ? "parallelism" : "acking");
    if (!this.has(diagnosis))
      this.#found.set(toKey(diagnosis), {
        property,
        cause,
        component,
        sentence,
        site: findSite(diagnosis, reference),
        advice: chooseAdvice(diagnosis),
        seed,
        lab,
        run: toRun(diagnosis),
      });
  }

  judge(expected: Guarantee): Pick<CheckReport, "expected" | "verdict" | "guarantee" | "properties"> {
    const properties = (Object.keys(propertyTitles) as PropertyName[]).map((name) => this.#toResult(name));
    const judge = (guarantee: Guarantee): CheckVerdict => {
      const verdicts = properties.filter(({ name }) => isNeeded(name, guarantee)).map(({ verdict }) => verdict);
      if (verdicts.includes("fails")) return "fails";
      return verdicts.includes("unknown") ? "unknown" : "holds";
    };
    return {
      expected,
      verdict: judge(expected),
      guarantee: [...needs.keys()].find((each) => judge(each) === "holds") ?? null,
      properties,
    };
  }

  #toResult(name: PropertyName): PropertyResult {
    const all = [...this.#found.values()]
      .filter(({ property }) => property === name)
      .map(({ property: _, ...finding }) => finding);
    const named = all.filter(({ cause }) => cause !== "unknown");
    const findings = named.length > 0 ? named : all.slice(0, 1);
    const runs = this.#runs.get(name) ?? 0;
    const reason = findings.length > 0 ? null : (this.#reasons.get(name) ?? (runs === 0 ? reasons.noRuns : null));
    const withoutFindings = reason === null ? "holds" : "unknown";
    return {
      name,
      verdict: findings.length > 0 ? "fails" : withoutFindings,
      runs,
      reason,
      findings,
    };
  }
}

function toKey({ property, cause, component }: Diagnosis): string {
  return `${property} ${cause} ${component}`;
}
