/** A view is one way to read a part of a run's result. */
import type { ResultValue } from "../../../storm/results/values.ts";
import type { ComparedResult } from "../report.ts";
import { areEqual, type Difference, type Entries } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";

export interface View {
  readonly component: string;
  /**
   * - `published`, `stored` and `fields`: values of the bolt. `file`: what it leaves in a file.
   * - `tuples`: how often each tuple reaches it.
   *   `totals`, `latest` and `sums`: the greatest number that reaches it for each key, the last one, and their sum.
   * - `lines`: how often it prints each line. `last-lines`: its last line, or the last of each form.
   *   `printed`: the totals in its lines.
   * - `output`: the number of its printed lines or writes. `answers`: what the clients of a DRPC function get.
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
  /** True means that the view leaves out the fields of tuples that change from run to run. */
  readonly isPartial?: boolean;
  /** The keys and columns in which times of day and random values are not compared. */
  readonly ignored?: readonly string[];
  /** True means that each task prints a report of its own, so several tasks rightly print other lines than one. */
  readonly isByTask?: boolean;
  /** True means that the bolt holds its result, and these lines only show whether its tasks get the right tuples. */
  readonly isOnlyForParallel?: boolean;
  /** True means that it only shows whether the bolt has done its work for each tuple, and is no result. */
  readonly isAuxiliary?: boolean;
  /** 1: its numbers only grow with each tuple. -1: they only shrink. 0: neither is known. */
  readonly trend: -1 | 0 | 1;
  read(run: RunSummary): Entries;
  /** Returns true if the output that this view stands for differs from the reference. Default: if its entries do. */
  hasChanged?(run: RunSummary): boolean;
  /** Only for printed lines: those that count, of one task after the other. */
  readLines?(run: RunSummary): string[];
  /** Only for a value that each task has: the value by the task's id. */
  readTasks?(run: RunSummary): Map<number, ResultValue>;
}

/** What makes runs without faults differ. */
export type Instability = "chance" | "time" | "order";

/** The runs like the reference, by what was changed in them. */
export type Variations = Readonly<Record<Instability, RunSummary>>;

export interface ComparedView extends View {
  /** The first of chance, time and order on which the view depends. Null means that the runs without faults agree. */
  readonly instability: Instability | null;
  readonly dependsOnOrder: boolean;
  /** True means that it has changed when input was withheld. Only then can it support "holds". */
  readonly showsControl: boolean;
  /** What the reference has. */
  readonly expected: Entries;
}

export interface ViewDifference extends Difference {
  readonly view: ComparedView;
}

/** True for the numbers in a stateful bolt's state, which its wrapper has in this field. */
export function isState({ kind, name }: View): boolean {
  return kind === "fields" && name === "state";
}

/** True for the views of the tuples that reach a bolt. */
export function readsTuples({ kind }: View): boolean {
  return kind === "tuples" || kind === "totals" || kind === "latest" || kind === "sums";
}

/** `controls`: the runs that lack a part of the input. */
export function showsControl(view: Omit<ComparedView, "showsControl">, controls: readonly RunSummary[]): boolean {
  if (view.instability === "chance") return false;
  // Each answer belongs to one call, so it cannot be there without that input.
  if (view.kind === "answers") return view.expected.size > 0;
  return controls.some((control) => view.hasChanged?.(control) ?? !areEqual(view.expected, view.read(control)));
}

/** The tuples that reach a bolt help to find a cause, but they are its result only if it shows no other. */
export function listResultViews(views: readonly ComparedView[]): ComparedView[] {
  const all = views.filter(({ isAuxiliary }) => isAuxiliary !== true);
  const showing = new Set(all.filter((view) => !readsTuples(view)).map(({ component }) => component));
  return all.filter((view) => !readsTuples(view) || !showing.has(view.component));
}

/** Says for a report what the views compare. */
export function listCompared(views: readonly ComparedView[]): ComparedResult[] {
  const seen = listResultViews(views).filter((view) => view.showsControl);
  const all = seen.flatMap((view): ComparedResult[] => {
    const { component, kind, name } = view;
    if (isState(view)) return [{ component, kind: "stored", name }];
    if (kind === "published" || kind === "stored" || kind === "fields" || kind === "answers" || kind === "file")
      return [{ component, kind, name }];
    return [{ component, kind: readsTuples(view) ? "tuples" : "printed", name: component }];
  });
  return [...new Map(all.map((each) => [JSON.stringify(each), each])).values()];
}
