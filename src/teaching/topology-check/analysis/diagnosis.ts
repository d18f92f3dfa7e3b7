/** What the analysis of one run finds: a mistake, and the tuples that show it. This code is pure. */
import type { Text } from "../../../platform/i18n/index.ts";
import type { Cause, PropertyName } from "../report.ts";
import { formatValue } from "./entries.ts";
import type { RunSummary, Values } from "./run-summary.ts";
import type { Emit, Execution, Trace } from "./trace.ts";
import type { ComparedView, ViewDifference } from "./views.ts";

export interface Diagnosis {
  readonly property: PropertyName;
  readonly cause: Cause;
  readonly component: string;
  readonly sentence: Text;
  readonly run: RunSummary;
  /** A diagram shows these, and the tuples from which they came. */
  listWitnesses(): readonly (Emit | Execution)[];
}

/** What a run is compared with. */
export interface Baseline {
  readonly reference: RunSummary;
  readonly views: readonly ComparedView[];
  readonly isTransactional: boolean;
}

const witnessesMax = 4;

/** Returns the first and the last executions at the view's bolt that concern the entry. */
export function findWitnesses(trace: Trace, { view, key }: Pick<ViewDifference, "view" | "key">): Execution[] {
  const all = trace.executions.filter(({ component }) => component === view.component);
  const exact = all.filter(({ event }) => key.endsWith(formatValue(event.values)));
  const related = exact.length > 0 ? exact : all.filter(({ event }) => mentions(key, event.values));
  return takeEnds(related.length > 0 ? related : all);
}

export function takeEnds<T>(items: readonly T[]): T[] {
  return items.length <= witnessesMax
    ? [...items]
    : [...items.slice(0, witnessesMax / 2), ...items.slice(-witnessesMax / 2)];
}

/** True: one of the values is a key in the entry's path. */
export function mentions(path: string, values: Values): boolean {
  return values.some((value, at) =>
    typeof value === "string"
      ? `${path}.`.includes(`.${value}.`) || path.includes(JSON.stringify(value))
      : at === 0 && `${path}.`.includes(`.${formatValue(value)}.`),
  );
}
