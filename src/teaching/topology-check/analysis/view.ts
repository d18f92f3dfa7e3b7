/** A view is one way to read a part of a run's result. */
import type { ResultValue } from "../../../storm/results/values.ts";
import type { ComparedResult } from "../report.ts";
import { areEqual, type Difference, type Entries } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";

export interface View {
  readonly component: string;
  /**
   * The source of the view's data:
   * - `published`, `stored`, `fields`, `file`: the bolt's published values, databases, fields and files.
   * - `tuples`: the count of each input tuple. `totals`, `latest`, `sums`: the maximum, last and sum per key.
   * - `lines`: the count of each printed line. `last-lines`: the last line, overall or per pattern.
   * - `printed`: the totals in printed lines. `output`: the number of printed lines or writes.
   * - `answers`: the responses that DRPC clients receive.
   */
  readonly kind:
    | "published"
    | "stored"
    | "fields"
    | "file"
    | "tuples"
    | "totals"
    | "latest"
    | "sums"
    | "lines"
    | "last-lines"
    | "printed"
    | "output"
    | "answers";
  /** The name of the published value, the database, the file or the field. */
  readonly name: string;
  /** Only for the final values of running totals: the number of leading fields that form their key. */
  readonly key?: number | undefined;
  /** True means that the view leaves out the fields of tuples that change from run to run. */
  readonly isPartial?: boolean;
  /** The keys and columns in which times of day and random values are not compared. */
  readonly ignored?: readonly string[];
  /** True if each task prints its own report, so that the output legitimately depends on the number of tasks. */
  readonly isByTask?: boolean;
  /** True if the bolt's result is in memory, and this view only verifies that its tasks receive the right tuples. */
  readonly isOnlyForParallel?: boolean;
  /** True if the view is not a result, and only verifies that the bolt processed each tuple. */
  readonly isAuxiliary?: boolean;
  /** 1 if the view's numbers only increase, -1 if they only decrease, and 0 if unknown. */
  readonly trend: -1 | 0 | 1;
  read(run: RunSummary): Entries;
  /** Returns true if the underlying output differs from the reference run. Default: compares the entries. */
  hasChanged?(run: RunSummary): boolean;
  /** For views of printed output: returns the relevant lines, task by task. */
  readLines?(run: RunSummary): string[];
  /** For views of a per-task value: returns the values by task id. */
  readTasks?(run: RunSummary): Map<number, ResultValue>;
}

/** The reason why fault-free runs differ: randomness, timing or input order. */
export type Instability = "chance" | "time" | "order";

/** Variants of the reference run, keyed by the factor that was varied. */
export type Variations = Readonly<Record<Instability, RunSummary>>;

export interface ComparedView extends View {
  /** The first of chance, time and order on which the view depends. Null means that the runs without faults agree. */
  readonly instability: Instability | null;
  readonly dependsOnOrder: boolean;
  /** True if the view changed when input was withheld. Only such a view can support the verdict "holds". */
  readonly showsControl: boolean;
  /** The view's entries in the reference run. */
  readonly expected: Entries;
}

export interface ViewDifference extends Difference {
  readonly view: ComparedView;
}

/** Returns true for the view of a stateful bolt's state, which its wrapper keeps in the field `state`. */
export function isState({ kind, name }: View): boolean {
  return kind === "fields" && name === "state";
}

/** True for the views of the tuples that reach a bolt. */
export function readsTuples({ kind }: View): boolean {
  return kind === "tuples" || kind === "totals" || kind === "latest" || kind === "sums";
}

/** Returns true if the view changes in one of the `controls`, the runs with part of the input withheld. */
export function showsControl(view: Omit<ComparedView, "showsControl">, controls: readonly RunSummary[]): boolean {
  if (view.instability === "chance") return false;
  // A DRPC response always depends on the input, because it belongs to a call.
  if (view.kind === "answers") return view.expected.size > 0;
  return controls.some((control) => view.hasChanged?.(control) ?? !areEqual(view.expected, view.read(control)));
}

/** Returns the views that count as results. A bolt's input tuples count only if it has no other view. */
export function listResultViews(views: readonly ComparedView[]): ComparedView[] {
  const all = views.filter(({ isAuxiliary }) => isAuxiliary !== true);
  const showing = new Set(all.filter((view) => !readsTuples(view)).map(({ component }) => component));
  return all.filter((view) => !readsTuples(view) || !showing.has(view.component));
}

/** Lists the compared results for the report. */
export function listCompared(views: readonly ComparedView[]): ComparedResult[] {
  const seen = listResultViews(views).filter((view) => view.showsControl);
  const all = seen.map((view) => ({
    ...nameResult(view),
    ...(view.key === undefined ? {} : { key: view.key }),
    ...(view.instability === "order" || view.instability === "time" ? { dependsOn: view.instability } : {}),
  }));
  return [...new Map(all.map((each) => [JSON.stringify([each.component, each.kind, each.name]), each])).values()];
}

function nameResult(view: View): ComparedResult {
  const { component, kind, name } = view;
  if (isState(view)) return { component, kind: "stored", name };
  if (kind === "published" || kind === "stored" || kind === "fields" || kind === "answers" || kind === "file")
    return { component, kind, name };
  return { component, kind: readsTuples(view) ? "tuples" : "printed", name: component };
}
