/** The result of analysing one run: a mistake, and the tuples that demonstrate it. */
import type { Text } from "../../../platform/i18n/index.ts";
import type { Cause, PropertyName } from "../report.ts";
import { formatValue, type Place } from "./entries.ts";
import { concernsTuple, keepClosest, splitKey } from "./guesses.ts";
import type { RunSummary } from "./run-summary.ts";
import type { Trace } from "./trace.ts";
import type { Emit, Execution } from "./trace-records.ts";
import type { ComparedView } from "./view.ts";

export interface Diagnosis extends FaultEvidence {
  readonly property: PropertyName;
  readonly sentence: Text;
  readonly run: RunSummary;
}

/** The evidence for a mistake in a run's trace. */
export interface FaultEvidence {
  readonly cause: Cause;
  readonly component: string;
  /** Only for `late-replay`. True means that the replay goes to the stream of late tuples. */
  readonly isDiverted?: boolean;
  /** The file whose lines are lost. */
  readonly file?: string | undefined;
  /** The database whose writes are lost. */
  readonly database?: string | undefined;
  /** The faulty emit. */
  readonly emit?: Emit | undefined;
  /** The faulty source line. Default: derived from the cause and the emit. */
  readonly site?: string | undefined;
  /** Returns the events that the diagram shows, along with their ancestor tuples. */
  listWitnesses(): readonly (Emit | Execution)[];
}

/** The reference data that other runs are compared with. */
export interface Baseline {
  readonly reference: RunSummary;
  readonly views: readonly ComparedView[];
  readonly isTransactional: boolean;
  /** The ids of the spouts that commit Trident's batches. */
  readonly coordinators: readonly string[];
  /** For each component: which columns of its tuples are the same in each run. */
  readonly stableColumns: ReadonlyMap<string, readonly boolean[]>;
}

const witnessesMax = 4;

/** Returns the bolt's first and last executions that relate to the given result entry. */
export function findWitnesses(trace: Trace, component: string, place: Place): Execution[] {
  const all = trace.executions.filter((execution) => execution.component === component);
  const item = formatValue(place.item ?? null);
  const exact = all.filter(({ event }) => formatValue(event.values) === item);
  if (exact.length > 0) return takeEnds(exact);
  // The key may be a part of a row, or of the name under which a state stores it.
  const path = place.path.flatMap((key) => [key, ...splitKey(key)]);
  const related = all.filter(({ event }) => concernsTuple({ ...place, path }, event.values));
  return takeEnds(keepClosest(place, related.length > 0 ? related : all, ({ event }) => event.values));
}

export function takeEnds<T>(items: readonly T[]): T[] {
  return items.length <= witnessesMax
    ? [...items]
    : [...items.slice(0, witnessesMax / 2), ...items.slice(-witnessesMax / 2)];
}
